/** Models the cloud, cloud-controller-manager and the cluster autoscaler. */
export { ClusterAutoscaler } from './autoscaler.ts';
export { Cloud, type CloudCall, type CloudError } from './cloud.ts';
export { CloudControllerManager } from './controller-manager.ts';
export { initialVolumes } from './initial-volumes.ts';
export { cloudLatencyNs, cloudLimits } from './limits.ts';
export { VolumeDriver } from './volume-driver.ts';
