/** The entry point of the Web Worker. Each view of the page starts its own. */
import type { PageQuestion, SizingQuestion } from './messages.ts';
import { takeSizing } from './sizing-worker.ts';
import { takeWhatIf } from './what-if-worker.ts';

self.onmessage = ({ data }: MessageEvent<PageQuestion | SizingQuestion>) =>
  'baseline' in data ? takeWhatIf(data) : takeSizing(data);
// The what-if view passes its first request as the worker's name.
if (self.name !== '') takeWhatIf(JSON.parse(self.name) as PageQuestion);
