// Embeds the files of data/, so that the binary needs no files beside it. A new file needs an entry here and a
// declaration in the header.
#include "CDataFiles.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

// A macro cannot contain #embed, so these two surround it.
#define BEGIN_FILE(function) const char *function(void) { static const char text[] = {
#define END_FILE , 0}; return text; }

BEGIN_FILE(il_prices_aws)
#embed "data/prices/aws.txt"
END_FILE

BEGIN_FILE(il_prices_azure)
#embed "data/prices/azure.txt"
END_FILE

BEGIN_FILE(il_prices_google)
#embed "data/prices/google.txt"
END_FILE

BEGIN_FILE(il_gpu_instance_types)
#embed "data/gpus/instance-types.txt"
END_FILE

BEGIN_FILE(il_gpu_names)
#embed "data/gpus/names.txt"
END_FILE

BEGIN_FILE(il_crd_machinedeployments)
#embed "data/crds/cluster.x-k8s.io_machinedeployments.yaml"
END_FILE

BEGIN_FILE(il_crd_machinepools)
#embed "data/crds/cluster.x-k8s.io_machinepools.yaml"
END_FILE

BEGIN_FILE(il_crd_machines)
#embed "data/crds/cluster.x-k8s.io_machines.yaml"
END_FILE

BEGIN_FILE(il_crd_nodepools)
#embed "data/crds/karpenter.sh_nodepools.yaml"
END_FILE

BEGIN_FILE(il_crd_nodeclaims)
#embed "data/crds/karpenter.sh_nodeclaims.yaml"
END_FILE

BEGIN_FILE(il_crd_admissionchecks)
#embed "data/crds/kueue.x-k8s.io_admissionchecks.yaml"
END_FILE

BEGIN_FILE(il_crd_workloads)
#embed "data/crds/kueue.x-k8s.io_workloads.yaml"
END_FILE

BEGIN_FILE(il_protobuf_fields)
#embed "data/kubernetes/protobuf-fields.txt"
END_FILE

BEGIN_FILE(il_types_meta)
#embed "data/kubernetes/types/meta.txt"
END_FILE

BEGIN_FILE(il_types_core)
#embed "data/kubernetes/types/core.txt"
END_FILE

BEGIN_FILE(il_types_pod)
#embed "data/kubernetes/types/pod.txt"
END_FILE

BEGIN_FILE(il_types_volumes)
#embed "data/kubernetes/types/volumes.txt"
END_FILE

BEGIN_FILE(il_types_apps)
#embed "data/kubernetes/types/apps.txt"
END_FILE

BEGIN_FILE(il_types_autoscaling)
#embed "data/kubernetes/types/autoscaling.txt"
END_FILE

BEGIN_FILE(il_types_rbac)
#embed "data/kubernetes/types/rbac.txt"
END_FILE

BEGIN_FILE(il_types_events)
#embed "data/kubernetes/types/events.txt"
END_FILE

BEGIN_FILE(il_types_coordination)
#embed "data/kubernetes/types/coordination.txt"
END_FILE

BEGIN_FILE(il_types_extensions)
#embed "data/kubernetes/types/extensions.txt"
END_FILE

BEGIN_FILE(il_types_batch)
#embed "data/kubernetes/types/batch.txt"
END_FILE

BEGIN_FILE(il_types_networking)
#embed "data/kubernetes/types/networking.txt"
END_FILE

BEGIN_FILE(il_types_policy)
#embed "data/kubernetes/types/policy.txt"
END_FILE

BEGIN_FILE(il_types_discovery)
#embed "data/kubernetes/types/discovery.txt"
END_FILE

BEGIN_FILE(il_types_scheduling)
#embed "data/kubernetes/types/scheduling.txt"
END_FILE

BEGIN_FILE(il_scan_style)
#embed "data/scan.css"
END_FILE

BEGIN_FILE(il_machine_sizes)
#embed "data/gpus/machine-sizes.txt"
END_FILE

BEGIN_FILE(il_workloads_kubernetes)
#embed "data/workloads/kubernetes.yaml"
END_FILE

BEGIN_FILE(il_workloads_operators)
#embed "data/workloads/operators.yaml"
END_FILE
