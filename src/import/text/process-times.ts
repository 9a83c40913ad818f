/** Infers times from a Go process's own metrics when a scrape has no timestamps. */
export const PROCESS_START = 'process_start_time_seconds';
export const LAST_GC = 'go_memstats_last_gc_time_seconds';
/** Go collects garbage at least every two minutes (runtime/proc.go, forcegcperiod). */
export const GC_PERIOD_SECONDS = 120;
