/** Finds what a repository deploys, and renders it with helm and kustomize. */
export { type RepositoryChange, readChange } from './changes/change.ts';
export type { ClusterChange } from './changes/cluster-change.ts';
export type { RepositoryReadOptions } from './changes/selection.ts';
export { DEPLOYS, RELEASES } from './deployers/deployers.ts';
export { type RepositoryDeployment, readDeployment } from './deployment.ts';
export { repositoryAt } from './files/committed.ts';
export { type GivenPath, repositoryOn } from './files/disk.ts';
export { Git } from './files/git.ts';
export { isManifestName, MANIFEST_NAME } from './files/kinds.ts';
export { isInside } from './files/programs.ts';
export type { Repository } from './files/tree.ts';
export { RENDER_TIMEOUT_NS, type RenderHooks, type RenderToolOptions } from './render/tools.ts';
export type { GivenVersion } from './roots/kube-versions.ts';
