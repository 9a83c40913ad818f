/** `wavetank calibrate`: turns measured latencies into a disk profile and a verdict. */
import { NS_PER_S } from '../../../engine/core/index.ts';
import { DATA_BYTES_MAX, readTextFile } from '../../host/index.ts';
import {
  type CalibrateOptions,
  calibrate,
  calibrationText,
  profileYaml,
  type TimeUnit,
} from '../../import/index.ts';
import { EXIT } from '../exit-codes.ts';
import type { Io } from '../io.ts';
import type { SourceOptions } from '../observed/load.ts';
import { refuseOtherFiles, writeWithBackup } from '../replaceable.ts';

export interface CalibrateCommandOptions extends SourceOptions {
  /**
   * Sources of cluster metrics. If set, the command builds a scenario instead of a disk profile.
   */
  readonly fromPrometheus?: readonly string[];
  readonly out?: string;
  readonly name?: string;
  readonly description?: string;
  readonly kind?: 'service' | 'response';
  readonly unit?: TimeUnit;
  readonly column?: string;
  readonly timeUnit?: TimeUnit;
  readonly job?: string;
  /** Minimum fsync latency that counts as a stall, in ns. */
  readonly stallThreshold?: number;
  readonly assumeStalls?: boolean;
  readonly output: 'text' | 'json';
}

function libraryOptions(options: CalibrateCommandOptions): CalibrateOptions {
  const labels = options.label.map((pair): [string, string] => {
    const at = pair.indexOf('=');
    return [pair.slice(0, at), pair.slice(at + 1)];
  });
  return {
    name: options.name,
    description: options.description,
    kind: options.kind,
    unit: options.unit,
    column: options.column,
    timeUnit: options.timeUnit,
    elapsedSeconds: options.elapsed === undefined ? undefined : options.elapsed / NS_PER_S,
    labels: labels.length === 0 ? undefined : Object.fromEntries(labels),
    job: options.job,
    stallThresholdNs: options.stallThreshold,
    assumeStalls: options.assumeStalls,
  };
}

export async function calibrateCommand(
  files: readonly string[],
  options: CalibrateCommandOptions,
  io: Io,
): Promise<number> {
  if (options.fromPrometheus !== undefined) {
    const { importCommand } = await import('./import.ts');
    const out = options.out ?? `${options.name ?? 'cluster'}.yaml`;
    const name = options.name ?? (out === '-' ? 'cluster' : undefined);
    return importCommand(
      [],
      { ...options, out, name, fromPrometheus: [...options.fromPrometheus, ...files] },
      io,
    );
  }
  const read = { bytesMax: DATA_BYTES_MAX, what: 'file of measurements' };
  const inputs = files.map((name) => ({ name, text: readTextFile(name, read) }));
  const calibration = calibrate(inputs, libraryOptions(options));
  const { profile } = calibration;
  if (profile === null) {
    if (options.output === 'json') io.out(`${JSON.stringify(calibration, null, 2)}\n`);
    io.err(calibrationText(calibration));
    return EXIT.invalidScenario;
  }
  const yaml = profileYaml(profile, calibration);
  if (options.out === '-') {
    // The profile goes to stdout, so the report goes to stderr.
    io.out(yaml);
    io.err(calibrationText(calibration));
    return EXIT.good;
  }
  const path = options.out ?? `${profile.name.replace(/[^A-Za-z0-9._-]+/g, '-')}.yaml`;
  refuseOtherFiles(path, 'DiskProfile');
  writeWithBackup(path, yaml, io);
  if (options.output === 'json') {
    io.out(`${JSON.stringify(calibration, null, 2)}\n`);
    return EXIT.good;
  }
  io.out(calibrationText(calibration));
  const relative = /^[./]/.test(path) ? path : `./${path}`;
  const named = /^[\w./-]+$/.test(relative) ? relative : JSON.stringify(relative);
  io.out(`\nWrote ${path}. To use it in a scenario: disk: { fsync: { profile: ${named} } }\n`);
  return EXIT.good;
}
