# Composite GitHub Action: simulates a scenario, judges its thresholds, and compares with the results
# of the base branch where there are some.
#
#   - uses: OWNER/wavetank/ci/github-action@main
#     with: { scenario: clusters/production.yaml, baseline: baseline }
name: wavetank
description: Performance of a Kubernetes control plane, simulated and judged
inputs:
  scenario:
    description: Scenario or experiment to simulate
    required: true
  out:
    description: Directory of the results
    default: wavetank-results
  baseline:
    description: Directory of results to compare with; the verdict is inconclusive if it has none
    default: ""
  max-change:
    description: Percent that a figure of a threshold may get worse
    default: "5"
  minimal:
    description: Leave out the large CSV files (true or false)
    default: "false"
  wavetank:
    description: Command that runs wavetank; that of this repository where empty
    default: ""
outputs:
  verdict:
    description: "Exit code of the check: 0 good, 98 undecided, 99 failed"
    value: ${{ steps.check.outputs.verdict }}
runs:
  using: composite
  steps:
    - id: check
      shell: bash
      env:
        WAVETANK: ${{ inputs.wavetank }}
        SCENARIO: ${{ inputs.scenario }}
        OUT: ${{ inputs.out }}
        BASELINE: ${{ inputs.baseline }}
        MAX_CHANGE: ${{ inputs.max-change }}
        MINIMAL: ${{ inputs.minimal }}
      run: bash "$GITHUB_ACTION_PATH/../check.sh"
