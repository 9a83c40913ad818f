#!/usr/bin/env bash
# Judges a change, and exits with the verdict: 0, 98 or 99. docs/guide/ci.md has the variables.
#   MANIFESTS or RENDER   are compared with their version at $BASE_REF, or with $BASELINE.
#   SCENARIO              is simulated into $OUT, and compared with the results in $BASELINE.
# Leaves $OUT/junit.xml, $OUT/summary.md, $OUT/benchmark.json and $OUT/bencher.json.
# The command is that of this clone, which is installed when needed, or $WAVETANK.
set -uo pipefail
OUT=${OUT:-wavetank-results}
MAX_CHANGE=${MAX_CHANGE:-5}

finish() {
  if [ -n "${GITHUB_OUTPUT:-}" ]; then echo "verdict=$1" >>"$GITHUB_OUTPUT"; fi
  exit "$1"
}
fail() {
  echo "wavetank: $1" >&2
  finish 2
}

[ -n "${MANIFESTS:-}${RENDER:-}${SCENARIO:-}" ] || fail "set MANIFESTS, RENDER or SCENARIO"

# WAVETANK may be a command with arguments.
read -ra wavetank <<<"${WAVETANK:-}"
if [ ${#wavetank[@]} -eq 0 ]; then
  clone=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
  [ -f "$clone/build/cli.mjs" ] || (cd "$clone" && npm ci) || exit
  wavetank=(node "$clone/bin/wavetank.mjs")
fi

flags=(--max-change "$MAX_CHANGE" --junit "$OUT/junit.xml" --markdown "$OUT/summary.md"
  --benchmark "$OUT/benchmark.json" --bencher "$OUT/bencher.json")
if [ -n "${TOLERANCE:-}" ]; then flags+=(--tolerance "$TOLERANCE"); fi

if [ -z "${MANIFESTS:-}${RENDER:-}${BASE_REF:-}" ]; then
  run=(run "$SCENARIO" --out "$OUT")
  if [ "${MINIMAL:-}" = true ]; then run+=(--minimal); fi
  "${wavetank[@]}" "${run[@]}"
  code=$?
  # Exit codes 98 and 99 are threshold verdicts. The gate repeats them and writes the reports.
  if [ "$code" -ne 0 ] && [ "$code" -ne 98 ] && [ "$code" -ne 99 ]; then exit "$code"; fi
  if [ -n "${BASELINE:-}" ]; then
    flags+=(--baseline "$BASELINE" --rerun --allow-missing-baseline)
  fi
  "${wavetank[@]}" check "$OUT" "${flags[@]}"
  finish $?
fi

# Lists have one path on each line.
paths=()
while IFS= read -r path; do
  if [ -n "$path" ]; then paths+=("$path"); fi
done <<<"${MANIFESTS:-${SCENARIO:-}}"
while IFS= read -r path; do
  if [ -n "$path" ]; then flags+=(--over "$path"); fi
done <<<"${OVER:-}"
if [ -n "${NODES:-}" ]; then flags+=(--nodes "$NODES"); fi
if [ -n "${PROFILE:-}" ]; then flags+=(--profile "$PROFILE"); fi
flags+=(--out "$OUT")

if [ -n "${BASELINE:-}" ]; then
  flags+=(--baseline "$BASELINE")
else
  # A merge request pipeline checks out the branch, so its base is the commit where that forked.
  ref=${BASE_REF:-${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-${CI_MERGE_REQUEST_DIFF_BASE_SHA:-}}}
  ref=${ref:-${GITHUB_BASE_REF:+origin/$GITHUB_BASE_REF}}
  [ -n "$ref" ] || fail "this is no pull request, so set BASE_REF (base-ref) or BASELINE"
  if ! git rev-parse --verify --quiet --end-of-options "$ref^{commit}" >/dev/null; then
    # --depth would make a full clone shallow.
    fetch=(git fetch --quiet --no-tags)
    if [ "$(git rev-parse --is-shallow-repository)" = true ]; then fetch+=(--depth=1); fi
    "${fetch[@]}" --end-of-options origin "${ref#origin/}" ||
      fail "cannot fetch the base '$ref' from origin; check BASE_REF (base-ref)"
    ref=$(git rev-parse FETCH_HEAD)
  fi
  if [ -z "${RENDER:-}" ]; then flags+=(--base-ref "$ref"); fi
fi

if [ -z "${RENDER:-}" ]; then
  "${wavetank[@]}" gate "${flags[@]}" -- "${paths[@]}"
  finish $?
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
bash -eo pipefail -c "$RENDER" >"$work/new.yaml" || fail "RENDER (render) failed"
if [ -z "${BASELINE:-}" ]; then
  # A separate index leaves the checkout as it is.
  GIT_INDEX_FILE=$work/index git read-tree "$ref" &&
    GIT_INDEX_FILE=$work/index git checkout-index --all --prefix="$work/base/" ||
    fail "cannot read the files of '$ref'"
  base=$work/base/$(git rev-parse --show-prefix)
  (cd "$base" && bash -eo pipefail -c "$RENDER") >"$work/base.yaml" ||
    fail "RENDER (render) failed for the base '$ref'"
  flags+=(--baseline "$work/base.yaml")
  for path in ${paths[@]+"${paths[@]}"}; do
    if [ -e "$base/$path" ]; then flags+=(--baseline "$base/$path"); fi
  done
fi
"${wavetank[@]}" gate "${flags[@]}" -- - ${paths[@]+"${paths[@]}"} <"$work/new.yaml"
finish $?
