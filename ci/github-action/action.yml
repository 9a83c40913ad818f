# Composite GitHub Action: judges the manifests of a pull request against its base branch.
#
#   - uses: OWNER/wavetank/ci/github-action@main
#     with: { manifests: cluster/ }
name: wavetank
description: Simulates what a change does to a Kubernetes control plane
inputs:
  manifests:
    description: Directories or files of manifests, one on each line
    default: ""
  render:
    description: Command that prints manifests, such as helm template. It also runs on the base
    default: ""
  base-ref:
    description: Git commit to compare with; the base branch of the pull request by default
    default: ""
  over:
    description: Scenario files below the manifests, one on each line, such as an imported cluster
    default: ""
  nodes:
    description: Number of nodes at which the manifests are judged
    default: ""
  profile:
    description: Production pods and traffic to add (light, typical or heavy)
    default: ""
  scenario:
    description: Scenario or experiment to simulate, in place of manifests
    default: ""
  out:
    description: Directory of the results
    default: wavetank-results
  baseline:
    description: Results or manifests to compare with, in place of base-ref
    default: ""
  max-change:
    description: Percent by which a latency or the value of a threshold may get worse
    default: "5"
  tolerance:
    description: Other harm that is allowed, such as cpu=50%,memory=1GiB
    default: ""
  minimal:
    description: Leave out the large CSV files of a scenario (true or false)
    default: "false"
  wavetank:
    description: Command that runs wavetank; by default, that of this repository
    default: ""
outputs:
  verdict:
    description: "Exit code of the gate: 0 passed, 98 inconclusive, 99 failed"
    value: ${{ steps.check.outputs.verdict }}
runs:
  using: composite
  steps:
    - id: check
      shell: bash
      env:
        WAVETANK: ${{ inputs.wavetank }}
        MANIFESTS: ${{ inputs.manifests }}
        RENDER: ${{ inputs.render }}
        BASE_REF: ${{ inputs.base-ref }}
        OVER: ${{ inputs.over }}
        NODES: ${{ inputs.nodes }}
        PROFILE: ${{ inputs.profile }}
        SCENARIO: ${{ inputs.scenario }}
        OUT: ${{ inputs.out }}
        BASELINE: ${{ inputs.baseline }}
        MAX_CHANGE: ${{ inputs.max-change }}
        TOLERANCE: ${{ inputs.tolerance }}
        MINIMAL: ${{ inputs.minimal }}
      run: bash "$GITHUB_ACTION_PATH/../check.sh"
