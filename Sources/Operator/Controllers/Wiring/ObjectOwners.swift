// All code that may write Interlock's own objects. The task and schedule reconcilers are not listed, so they can write
// only through `WriteGate`. See `docs/contributing/decisions/0005`.

// The ConfigMaps, routes and evaluation Jobs of agents.
extension AgentActuator: ObjectOwner {}
extension AgentEndpoints: ObjectOwner {}
extension AgentRollouts: ObjectOwner {}
// The objects of providers, and the finalizers of pools.
extension PoolProvisioner: ObjectOwner {}
// The managed fields that ended tasks have left on their targets.
extension FieldManagerReconciler: ObjectOwner {}
// The end of a workload's lease, which was admitted with the lease.
extension WorkloadEnder: ObjectOwner {}
// The tasks that ask for the approval of direct writes.
extension WriteJudge: ObjectOwner {}

// The controller's own records.
extension AdmissionPolicyReconciler: ObjectOwner {}
extension Escalations: ObjectOwner {}
extension Ledgers: ObjectOwner {}
extension PolicyRecordReconciler: ObjectOwner {}
extension RevisionRecordReconciler: ObjectOwner {}
extension SignatureRecord: ObjectOwner {}
extension SpendLedgerReconciler: ObjectOwner {}
