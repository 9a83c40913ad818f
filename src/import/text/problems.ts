/** Defines every error that `calibrate` reports. None of them is thrown. */
export const calibrateCodes = {
  WT6001: { title: 'empty input', text: 'The file is empty.' },
  WT6002: {
    title: 'binary input',
    text: 'The file is not text. It may be compressed or in another format.',
  },
  WT6003: {
    title: 'format not recognised',
    text: 'The text is not fio output, an etcd log, Prometheus text or a CSV of latencies.',
  },
  WT6005: { title: 'no input', text: 'No file was given.' },
  WT6006: { title: 'invalid option', text: 'An option is negative, zero or not a number.' },
  WT6010: { title: 'JSON broken', text: 'The JSON is truncated or invalid.' },
  WT6011: { title: 'not fio JSON', text: 'The JSON has no list of jobs.' },
  WT6012: { title: 'nothing written', text: 'The fio run failed, or has no sync latencies.' },
  WT6013: {
    title: 'bad fio value',
    text: 'A fio value is negative, not a number, or contradicts another.',
  },
  WT6014: { title: 'no such job', text: 'The fio run has no job with the requested name.' },
  WT6020: {
    title: 'metric missing',
    text: 'The text lacks etcd_disk_wal_fsync_duration_seconds.',
  },
  WT6021: {
    title: 'several etcds',
    text: 'The scrape contains the metric for more than one etcd.',
  },
  WT6022: {
    title: 'histogram decreases',
    text: 'Histogram buckets are cumulative and must not decrease.',
  },
  WT6023: {
    title: 'scrape truncated',
    text: 'The histogram has neither a +Inf bucket nor a _count.',
  },
  WT6024: {
    title: 'counter reset',
    text: 'The later scrape has lower counts: etcd restarted in between.',
  },
  WT6025: { title: 'nothing recorded', text: 'The histogram, or the difference of two, is empty.' },
  WT6026: {
    title: 'sum contradicts buckets',
    text: 'The _sum does not fit the buckets. The units may be mixed.',
  },
  WT6027: { title: 'bad metric value', text: 'A histogram value is negative or not a number.' },
  WT6028: { title: 'buckets differ', text: 'The scrapes have different bucket bounds.' },
  WT6030: {
    title: 'no latency column',
    text: 'No CSV column has a name that indicates a latency.',
  },
  WT6031: {
    title: 'unknown unit',
    text: 'Neither the header, the cells nor an option give the unit.',
  },
  WT6032: { title: 'bad latency', text: 'A latency is negative or not a number.' },
  WT6033: {
    title: 'units mixed',
    text: 'The header and the cells use conflicting units.',
  },
  WT6034: {
    title: 'too few latencies',
    text: 'There are too few latencies to fit a distribution.',
  },
  WT6035: {
    title: 'CSV broken',
    text: 'A quote is not closed, or a row has more cells than the header.',
  },
  WT6036: { title: 'CSV too long', text: 'The CSV exceeds the row limit.' },
  WT6037: {
    title: 'quantiles instead of fsyncs',
    text: 'The CSV contains quantiles, averages or buckets, as exported by a dashboard.',
  },
  WT6038: {
    title: 'several latency columns',
    text: 'More than one CSV column contains latencies. Select one with --column.',
  },
  WT6040: {
    title: 'wrong kind of log',
    text: 'A fio log of bandwidth, IOPS, submission or histograms.',
  },
  WT6041: {
    title: 'bad log line',
    text: 'A line of the fio log is not `time, value, direction, size`.',
  },
  WT6042: { title: 'log without writes', text: 'The fio log contains only reads or trims.' },
  WT6043: {
    title: 'log of averages',
    text: 'The fio log was averaged over windows, which hides stalls.',
  },
} as const satisfies Record<string, { title: string; text: string }>;

export type CalibrateCode = keyof typeof calibrateCodes;
