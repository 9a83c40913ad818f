/** A generated section with simulated figures. Its last line states their model revision. */
import { MODEL_REVISION } from '../src/run/version.ts';
import { partOf, withPart } from './page-part.ts';

const REVISION_LINE = /^Model revision (\d+)\.\n\n/gm;

/** As `withPart`. `text` ends with an empty line. */
export function withSimulatedPart(
  page: string,
  name: string,
  writer: string,
  text: string,
  revision: number = MODEL_REVISION,
): string {
  return withPart(page, name, writer, `${text}Model revision ${revision}.\n\n`);
}

/** The table of the section `name`, without the revision. */
export function simulatedTable(page: string, name: string): string {
  return partOf(page, name).replace(REVISION_LINE, '').trim();
}

export function revisionsIn(page: string): number[] {
  return [...page.matchAll(REVISION_LINE)].map(([, revision]) => Number(revision));
}
