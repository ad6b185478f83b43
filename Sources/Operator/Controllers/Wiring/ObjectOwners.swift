// All code that may write objects of Interlock itself. The reconcilers of tasks and schedules are not here, so they
// can write only through `WriteGate`.

// The ConfigMaps, routes and evaluation Jobs of agents.
extension AgentActuator: ObjectOwner {}
extension AgentEndpoints: ObjectOwner {}
extension AgentRollouts: ObjectOwner {}
// The objects of providers, and the finalizers of pools.
extension PoolProvisioner: ObjectOwner {}
// The managed fields that ended tasks have left on their targets.
extension FieldManagerReconciler: ObjectOwner {}
// The tasks that ask for the approval of direct writes.
extension WriteJudge: ObjectOwner {}

// Records.
extension AdmissionPolicyReconciler: ObjectOwner {}
extension Escalations: ObjectOwner {}
extension Ledgers: ObjectOwner {}
extension PolicyRecordReconciler: ObjectOwner {}
extension SignatureRecord: ObjectOwner {}
extension SpendLedgerReconciler: ObjectOwner {}
