/** Names the job queue by version, so workers of another version never see its jobs. */
import { MODEL_REVISION, VERSION } from '../../run/index.ts';
import { PREFIX } from './link.ts';

export const QUEUE = `runs-${VERSION}-${MODEL_REVISION}`;
export const QUEUE_OPTIONS = { prefix: PREFIX, skipMetasUpdate: true } as const;

/** Where the answers to a sweep are left; it is the only one who reads them. */
export const inboxOf = (sweep: string): string => `${PREFIX}:inbox:${sweep}`;
/** Answers that nobody fetches any more end by themselves. */
export const INBOX_SECONDS = 3600;
