import JSON
import Machines
import Terraform
import Testing

@Suite("Machines of unknown resource types")
struct UnlistedMachinesTests {
    private static func change(
        _ type: String, _ after: JSONValue, before: JSONValue? = nil, unknown: JSONValue = [:],
        expressions: JSONValue? = [:]
    ) throws -> ResourceChange {
        let plan = try WrittenPlan(
            WrittenPlan.Resource(
                address: "\(type).x", actions: [before == nil ? "create" : "update"], before: before ?? .null,
                after: after,
                unknown: unknown, expressions: expressions)
        ).read()
        return try #require(plan.changes.first)
    }

    @Test(
        "a resource that names GPUs has machines with GPUs, for all providers",
        arguments: [
            (
                "databricks_instance_pool", ["node_type_id": "Standard_NC24ads_A100_v4", "max_capacity": 9],
                "nvidia-a100-80gb"
            ),
            ("spotinst_ocean_aws", ["whitelist": ["m5.large", "g6e.xlarge"]], "nvidia-l40s-48gb"),
            ("scaleway_instance_server", ["type": "L40S-2-48G", "zone": "fr-par-2"], "nvidia-l40s-48gb"),
            ("digitalocean_droplet", ["size": "gpu-h200x8-1128gb"], "nvidia-h200-141gb"),
            ("oci_core_instance", ["shape": "VM.GPU.A10.2"], "nvidia-a10"),
            ("ibm_is_instance", ["profile": "gx3-16x80x1l4"], "nvidia-l4-24gb"),
            ("runpod_pod", ["gpu_type_ids": ["NVIDIA H100 80GB HBM3"], "gpu_count": 2], "nvidia-h100-80gb"),
            ("coreweave_node_pool", ["instance_type": "gd-8xh100ib-i128"], nil),
            (
                "nebius_compute_v1_instance", ["resources": ["platform": "gpu-b200-sxm", "preset": "8gpu-160vcpu"]],
                "nvidia-b200"
            ),
            ("yandex_compute_instance", ["resources": [["cores": 8, "gpus": 1]]], nil),
            ("databricks_model_serving", ["config": [["served_entities": [["workload_type": "GPU_LARGE"]]]]], nil),
            ("vsphere_virtual_machine", ["vgpu_profile": "grid_a100-4c"], nil),
            (
                "aws_elastic_beanstalk_configuration_template",
                [
                    "setting": [
                        ["namespace": "aws:ec2:instances", "name": "InstanceTypes", "value": "m5.large, g6.xlarge"]
                    ]
                ],
                "nvidia-l4-24gb"
            ),
            ("azurerm_container_group", ["container": [["gpu": [["count": 1, "sku": "V100"]]]]], nil),
            ("azurerm_container_app_environment", ["workload_profile": [["workload_profile_type": "NC24-A100"]]], nil),
            ("azurerm_synapse_spark_pool", ["node_size_family": "HardwareAcceleratedGPU"], nil),
            (
                "google_cloud_run_v2_service",
                ["template": [["node_selector": [["accelerator": "nvidia-l4"]], "containers": [["image": "x"]]]]],
                "nvidia-l4-24gb"
            ),
            (
                "google_workbench_instance",
                [
                    "gce_setup": [
                        [
                            "machine_type": "n1-standard-4",
                            "accelerator_configs": [["core_count": "1", "type": "NVIDIA_TESLA_T4"]],
                        ]
                    ]
                ],
                "nvidia-t4"
            ),
        ] as [(String, JSONValue, String?)])
    func named(type: String, values: JSONValue, gpuClass: String?) throws {
        let capacity = try #require(try Self.change(type, values).capacity.compactMap(\.after).first, "\(type)")
        #expect(capacity.isProvenGPU)
        #expect(capacity.gpuClass.value == gpuClass)
        #expect(capacity.nodes.value == nil)
    }

    @Test("machines that a service selects by requirements can have GPUs, unless the requirements exclude them")
    func requirements() throws {
        func capacity(_ requirements: JSONValue) throws -> [CapacityChange] {
            try Self.change(
                "aws_ecs_capacity_provider",
                [
                    "managed_instances_provider": [
                        ["instance_launch_template": [["instance_requirements": [requirements]]]]
                    ]
                ]
            ).capacity
        }
        #expect(try capacity(["accelerator_names": ["t4"], "accelerator_count": [["min": 1]]]).count == 1)
        #expect(try capacity(["vcpu_count": [["min": 2]], "accelerator_count": [["max": 0]]]).isEmpty)
    }

    @Test(
        "resources without GPUs, and those that only mention them, have none",
        arguments: [
            ("databricks_cluster", ["node_type_id": "i3.xlarge", "num_workers": 4]),
            ("github_actions_variable", ["value": "p4d.24xlarge"]), ("datadog_monitor", ["type": "gpu alert"]),
            ("mongodbatlas_cluster", ["provider_instance_size_name": "M10"]),
            (
                "aws_globalaccelerator_listener",
                ["accelerator_arn": "arn:aws:globalaccelerator::1:accelerator/a100-b200"]
            ),
            ("aws_lambda_function", ["environment": [["variables": ["INSTANCE_TYPE": "p4d.24xlarge"]]]]),
            ("aws_db_instance", ["instance_class": "db.r6g.large", "tags": ["gpu": "1"]]),
            ("azurerm_marketplace_agreement", ["publisher": "nvidia", "plan": "ngc-base-version"]),
            ("azurerm_managed_disk", ["storage_account_type": "Premium_LRS", "tier": "P40"]),
        ] as [(String, JSONValue)])
    func without(type: String, values: JSONValue) throws {
        let change = try Self.change(type, values)
        #expect(change.capacity.isEmpty, "\(change.capacity)")
        #expect(change.unread == nil)
    }

    @Test(
        "a machine that could have GPUs is reported",
        arguments: [
            (
                "hcloud_server", ["server_type": "cpx31"],
                "whether cpx31 has GPUs is not known, because Interlock does not know the instance types of hcloud"
            ),
            (
                "openstack_compute_instance_v2", ["flavor_id": "7"],
                "whether 7 has GPUs is not known, because Interlock does not know the instance types of openstack"
            ),
            (
                "civo_instance", ["size": "g4s.small"],
                "whether g4s.small has GPUs is not known, because Interlock does not know the instance types of civo"
            ),
            (
                "spotinst_ocean_aws", ["max_size": 40],
                "whether it has GPUs is not known, because Interlock does not know the instance types of spotinst"
            ),
            (
                "proxmox_vm_qemu", ["cores": 4],
                "whether it has GPUs is not known, because Interlock does not know the instance types of proxmox"
            ),
        ] as [(String, JSONValue, String)])
    func unread(type: String, values: JSONValue, remark: String) throws {
        #expect(try Self.change(type, values).unread == remark)
        // A new name for the same machine is no change; a new number of machines is one.
        let old = values.merging(["tags": "a", "count": 1])
        #expect(try Self.change(type, values.merging(["tags": "b", "count": 1]), before: old).unread == nil)
        #expect(try Self.change(type, values.merging(["tags": "a", "count": 2]), before: old).unread == remark)
    }

    @Test("a machine type that is known only after apply can be any, unless it is not configured")
    func unknown() throws {
        let set: JSONValue = ["core_instance_group": [["instance_type": ["references": ["aws_ssm_parameter.a"]]]]]
        let values: JSONValue = ["core_instance_group": [["instance_count": 2]]]
        let mask: JSONValue = ["core_instance_group": [["instance_type": true]]]
        let capacity = try Self.change("aws_emr_cluster", values, unknown: mask, expressions: set).capacity.first?.after
        #expect(capacity?.isProvenGPU == false)
        #expect(capacity?.gpuClass.reason == "instance_type is known only after apply")
        let left: JSONValue = ["core_instance_group": [["instance_count": ["constant_value": 2]]]]
        #expect(try Self.change("aws_emr_cluster", values, unknown: mask, expressions: left).capacity.isEmpty)
        let other = try Self.change(
            "linode_instance", [:], unknown: ["type": true], expressions: ["type": ["references": ["var.a"]]])
        #expect(other.unread?.contains("Interlock does not know the instance types") == true)
    }

    @Test(
        "a workload that needs GPUs can add machines to its cluster",
        arguments: [
            (
                "kubernetes_deployment_v1",
                [
                    "spec": [
                        [
                            "template": [
                                ["spec": [["container": [["resources": [["limits": ["nvidia.com/gpu": "2"]]]]]]]]
                            ]
                        ]
                    ]
                ]
            ),
            (
                "kubernetes_manifest",
                ["manifest": ["kind": "RayCluster", "spec": ["resources": ["requests": ["amd.com/gpu": 1]]]]]
            ),
            ("helm_release", ["values": ["worker:\n  resources:\n    limits:\n      nvidia.com/mig-1g.5gb: 1\n"]]),
            ("helm_release", ["set": [["name": #"resources.limits.nvidia\.com/gpu"#, "value": "1"]]]),
            (
                "aws_ecs_task_definition",
                ["container_definitions": #"[{"name":"a","resourceRequirements":[{"type":"GPU","value":"1"}]}]"#]
            ),
            ("google_container_cluster", ["enable_autopilot": true, "location": "europe-west4"]),
            ("aws_eks_cluster", ["compute_config": [["enabled": true]]]),
        ] as [(String, JSONValue)])
    func workloads(type: String, values: JSONValue) throws {
        #expect(try Self.change(type, values).unread?.contains("no rule can check") == true)
    }

    @Test("a cluster that adds machines automatically is reported only when this starts")
    func clusters() throws {
        func remark(_ mode: JSONValue, was old: JSONValue) throws -> String? {
            func values(_ mode: JSONValue, _ version: JSONValue) -> JSONValue {
                [
                    "node_provisioning_profile": [["mode": mode]], "kubernetes_version": version,
                    "location": "westeurope",
                ]
            }
            return try Self.change("azurerm_kubernetes_cluster", values(mode, "1.34"), before: values(old, "1.33"))
                .unread
        }
        #expect(try remark("Auto", was: "Auto") == nil)
        #expect(try remark("Auto", was: "Manual")?.hasPrefix("node auto-provisioning adds nodes") == true)
    }

    @Test(
        "limits and tolerations for GPUs do not request any",
        arguments: [
            ["kind": "ResourceQuota", "spec": ["resources": ["limits": ["nvidia.com/gpu": 4]]]],
            ["kind": "DaemonSet", "spec": ["tolerations": [["key": "nvidia.com/gpu", "operator": "Exists"]]]],
            ["kind": "Pod", "spec": ["resources": ["limits": ["nvidia.com/gpu": 0, "cpu": 1]]]],
            ["kind": "NodePool", "spec": ["limits": ["nvidia.com/gpu": 8]]],
        ] as [JSONValue])
    func others(manifest: JSONValue) throws {
        #expect(try Self.change("kubernetes_manifest", ["manifest": manifest]).unread == nil)
    }
}

extension JSONValue {
    fileprivate func merging(_ other: JSONObject) -> JSONValue {
        var object = objectValue ?? [:]
        for (key, value) in other { object[key] = value }
        return .object(object)
    }
}
