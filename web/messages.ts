/** Defines the messages between the page and its worker. */
import type { HeadFigure } from '../src/index.ts';

/** Texts of two scenarios; equal where there is nothing to compare with yet. */
export interface Question {
  /** Rises; an answer carries the one that it is for. */
  readonly id: number;
  readonly text: string;
  readonly baseline: string;
}

export interface Drawing {
  readonly id: string;
  readonly title: string;
  /** A whole SVG element, of our own making. */
  readonly svg: string;
  readonly wide: boolean;
}

export interface Message {
  readonly id: number;
  readonly content: Content;
}

export type Content =
  | { readonly kind: 'curves'; readonly share: number; readonly drawings: readonly Drawing[] }
  | { readonly kind: 'problem'; readonly text: string }
  | {
      readonly kind: 'done';
      readonly digest: string;
      readonly eventCount: number;
      readonly figures: readonly HeadFigure[];
      /** The same figures of the baseline; of another kind of scenario, none. */
      readonly before: readonly HeadFigure[];
      readonly closer: readonly Drawing[];
    };
