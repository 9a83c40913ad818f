/** Measures every combination of the comma-separated options, and prints CSV rows. */
import { parseArgs } from 'node:util';

type Row = Record<string, string | number | undefined>;

const COMMON = { etcd: process.env.ETCD_BIN ?? '', flags: '', reps: '1' };

export async function sweep<T extends Record<string, string>>(
  defaults: T,
  measure: (setting: T, flags: string[]) => Promise<Row>,
): Promise<never> {
  const all = { ...defaults, ...COMMON };
  const options = Object.keys(all).map((name) => [name, { type: 'string' }] as const);
  const { flags, reps, ...lists } = {
    ...all,
    ...parseArgs({ options: Object.fromEntries(options) }).values,
  };
  let settings = Array.from({ length: Number(reps) }, (_, i) => ({ ...all, rep: i + 1 }));
  for (const [name, list] of Object.entries<string>(lists)) {
    settings = settings.flatMap((one) => list.split(',').map((v) => ({ ...one, [name]: v })));
  }
  for (const setting of settings) {
    process.env.ETCD_BIN = setting.etcd;
    const row: Row = { ...(await measure(setting, flags.match(/\S+/g) ?? [])), rep: setting.rep };
    if (setting === settings[0]) console.log(Object.keys(row).join());
    console.log(Object.values(row).map(cell).join());
  }
  process.exit();
}

function cell(value: Row[string]): Row[string] {
  if (typeof value !== 'number') return value;
  return Number.isFinite(value) ? Number(value.toFixed(4)) : '';
}
