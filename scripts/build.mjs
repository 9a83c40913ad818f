// Bundles wavetank into build/: the CLI, the thread executor's worker, the Node library with its
// types, and the browser library. The browser build fails if it imports a Node module.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, mkdir, readdir, readFile, realpath, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { basename, dirname, join, normalize } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

export const ROOT = join(dirname(fileURLToPath(import.meta.url)), '..');

/** CommonJS packages inside an ES module bundle still call `require` for Node's own modules. */
const REQUIRE_BANNER =
  "import { createRequire as createNodeRequire } from 'node:module';\n" +
  'const require = createNodeRequire(import.meta.url);';

const { resolve } = createRequire(import.meta.url);

/** V8 parses JSON several times as fast as the object literal that esbuild would write. */
const parsedJson = {
  name: 'parsed-json',
  setup(bundler) {
    bundler.onLoad({ filter: /profile-\w+\.json$/ }, async ({ path }) => ({
      contents: `export default JSON.parse(${JSON.stringify(await readFile(path, 'utf8'))});`,
      loader: 'js',
    }));
  },
};

const common = {
  absWorkingDir: ROOT,
  bundle: true,
  format: 'esm',
  target: 'es2025',
  // Inlines constants, which the event loop needs: engine/core/event-record.ts.
  minifySyntax: true,
  sourcemap: true,
  outExtension: { '.js': '.mjs' },
  logLevel: 'warning',
  metafile: true,
};

/** re2js takes 25 ms to load, and only a few benchmark templates use it. This loads it on use. */
const lazyRegex = {
  name: 'lazy-re2js',
  setup(bundler) {
    bundler.onResolve({ filter: /^re2js$/ }, ({ path, kind }) =>
      kind === 'require-call' ? { path, external: true } : { path, namespace: 'lazy' },
    );
    bundler.onLoad({ filter: /./, namespace: 'lazy' }, () => ({
      contents:
        "export const RE2JS = new Proxy({}, { get: (_, key) => require('re2js').RE2JS[key] });",
    }));
  },
};

/** The entry points share chunks, so that a command loads only what it needs. */
export function nodeOptions(outdir) {
  return {
    ...common,
    entryPoints: {
      cli: 'src/cli/entry.ts',
      worker: 'src/cases/executor/worker.ts',
      renderer: 'src/compare/repository/rendering/renderer.ts',
      index: 'src/index.ts',
    },
    outdir,
    platform: 'node',
    splitting: true,
    chunkNames: 'chunks/[name]-[hash]',
    // tinypool finds its worker file beside its module, and undici would add 1 MB to the package.
    // The others are optional peer dependencies, imported only by the chunks that need them.
    external: ['tinypool', 'undici', '@resvg/resvg-wasm', 'bullmq', 'ioredis', 'hyparquet-writer'],
    // Use yaml's browser build. Its Node build reads process.env for every token, which is slow.
    alias: { yaml: join(dirname(resolve('yaml/package.json')), 'browser/index.js') },
    banner: { js: REQUIRE_BANNER },
    plugins: [lazyRegex, parsedJson],
  };
}

/** One file without polyfills: esbuild refuses `node:` imports on this platform. */
export function browserOptions(outdir) {
  return {
    ...common,
    entryPoints: { browser: 'src/index.ts' },
    outdir,
    platform: 'browser',
    splitting: false,
    minify: true,
  };
}

/** Builds the two scripts of `wavetank web` as minified IIFEs, to be inlined in one HTML file. */
export function webOptions(outdir) {
  return {
    ...common,
    entryPoints: { page: 'web/page.ts', worker: 'web/worker.ts' },
    outdir: join(outdir, 'web'),
    platform: 'browser',
    format: 'iife',
    minify: true,
    charset: 'utf8',
    sourcemap: false,
    outExtension: {},
  };
}

/** Lists a bundle's external imports. The browser bundle must have none. */
export function externalImports(metafile) {
  const found = [];
  for (const [file, input] of Object.entries(metafile?.inputs ?? {})) {
    for (const imported of input.imports) {
      if (imported.external && imported.path !== '<runtime>')
        found.push(`${file} imports ${imported.path}`);
    }
  }
  return found;
}

/** Deletes stale chunks. It runs after the build, so a failed build leaves the old one usable. */
async function removeOldChunks(outdir, metafile) {
  const made = new Set(Object.keys(metafile.outputs).map((path) => basename(path)));
  const folder = join(outdir, 'chunks');
  if (!existsSync(folder)) return;
  for (const name of await readdir(folder)) {
    if (!made.has(name)) await rm(join(folder, name));
  }
}

export async function build({ outdir = join(ROOT, 'build'), only = 'all' } = {}) {
  const esbuild = await import('esbuild');
  await mkdir(outdir, { recursive: true });
  if (only !== 'browser') {
    // Names stay, for stack traces and profiles.
    const compact = { minifyWhitespace: true, lineLimit: 1000 };
    const { metafile } = await esbuild.build({ ...nodeOptions(outdir), ...compact });
    await removeOldChunks(outdir, metafile);
    await chmod(join(outdir, 'cli.mjs'), 0o755);
  }
  if (only !== 'node') {
    const { metafile } = await esbuild.build(browserOptions(outdir));
    const external = externalImports(metafile);
    if (external.length > 0) {
      throw new Error(`The browser bundle must stand alone:\n  ${external.join('\n  ')}`);
    }
    await esbuild.build(webOptions(outdir));
  }
}

/** The compiler declares every file of the library's code, but its types import few of them. */
async function removeUnusedTypes(compiler, outdir) {
  const entry = join(outdir, 'src/index.d.ts');
  const argv = [compiler, '--ignoreConfig', '--listFilesOnly', '--module', 'nodenext', entry];
  const listed = execFileSync(process.execPath, argv, { encoding: 'utf8' });
  const used = new Set(listed.split(/\r?\n/).map((path) => normalize(path)));
  for (const name of await readdir(outdir, { recursive: true })) {
    const path = join(outdir, name);
    if (name.endsWith('.d.ts') && !used.has(path)) await rm(path);
  }
}

/** Generates the library's TypeScript declarations. */
export async function declareTypes(outdir = join(ROOT, 'build/types')) {
  const compiler = join(dirname(resolve('typescript/package.json')), 'bin/tsc');
  const project = join(ROOT, 'scripts/declarations.json');
  const argv = [compiler, '-p', project, '--outDir', outdir];
  const code = await new Promise((onClose, reject) => {
    const child = spawn(process.execPath, argv, { stdio: ['ignore', 2, 2] });
    child.on('error', reject);
    child.on('close', onClose);
  });
  if (code !== 0) throw new Error('The declarations of the library were not written.');
  await removeUnusedTypes(compiler, await realpath(outdir));
}

/** Whether esbuild is installed. It is missing when npx links a clone without node_modules. */
function isInstalled() {
  try {
    resolve('esbuild');
    return true;
  } catch {
    return false;
  }
}

/**
 * `npm install -g GIT-URL` passes -g on to the install in its temporary clone. The clone then gets
 * no bundler, and without --install-links the command becomes a link to the deleted clone.
 */
function prepareGlobalGitInstall() {
  const { env } = process;
  if (env._PACOTE_NO_PREPARE_ === undefined || env.npm_config_global !== 'true') return;
  if (env.npm_config_install_links !== 'true') {
    console.error('wavetank: a global install from git needs: npm install -g --install-links URL');
    process.exit(1);
  }
  const args = ['ci', '--global=false', '--prefix', ROOT, '--include=dev', '--ignore-scripts'];
  const done = spawnSync(process.execPath, [env.npm_execpath, ...args], { stdio: 'inherit' });
  // npm runs `prepare` again when it packs the clone.
  process.exit(done.status ?? 1);
}

if (process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href) {
  if (process.argv.includes('--if-installed')) prepareGlobalGitInstall();
  // As the `prepare` script, succeed without esbuild. A failure would leave a broken entry in npx's
  // cache and break later runs. The CLI itself reports what is missing.
  if (process.argv.includes('--if-installed') && !isInstalled()) process.exit(0);
  // Type declarations are optional: they are slower than bundling, and the CLI does not need them.
  const withTypes = !process.argv.includes('--without-types');
  Promise.all([build(), withTypes && declareTypes()]).catch((error) => {
    // esbuild has printed its own errors with file and line.
    if (!error?.errors) console.error(error?.message ?? error);
    console.error('build: failed');
    process.exitCode = 1;
  });
}
