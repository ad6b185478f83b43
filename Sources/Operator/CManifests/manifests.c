// The YAML files of manifests/ and examples/ that the program carries, so that it needs no files beside it. A new file
// is one more of these, and a line in the table; a test names those that are missing.
#include "CManifests.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const char examples_company_01_people[] = {
#embed "../../../examples/company/01-people.yaml"
};
static const char examples_company_02_namespaces[] = {
#embed "../../../examples/company/02-namespaces.yaml"
};
static const char examples_company_03_teams[] = {
#embed "../../../examples/company/03-teams.yaml"
};
static const char examples_company_04_policies[] = {
#embed "../../../examples/company/04-policies.yaml"
};
static const char examples_company_05_month[] = {
#embed "../../../examples/company/05-month.yaml"
};
static const char examples_company_06_today[] = {
#embed "../../../examples/company/06-today.yaml"
};
static const char examples_company_07_writes[] = {
#embed "../../../examples/company/07-writes.yaml"
};
static const char examples_story_01_namespaces[] = {
#embed "../../../examples/story/01-namespaces.yaml"
};
static const char examples_story_02_prices[] = {
#embed "../../../examples/story/02-prices.yaml"
};
static const char examples_story_03_policies[] = {
#embed "../../../examples/story/03-policies.yaml"
};
static const char examples_story_04_agents[] = {
#embed "../../../examples/story/04-agents.yaml"
};
static const char examples_story_05_pool_l4_batch[] = {
#embed "../../../examples/story/05-pool-l4-batch.yaml"
};
static const char examples_story_06_pool_h100_inference[] = {
#embed "../../../examples/story/06-pool-h100-inference.yaml"
};
static const char examples_story_07_task_small_change[] = {
#embed "../../../examples/story/07-task-small-change.yaml"
};
static const char examples_story_08_task_a100_in_nonprod[] = {
#embed "../../../examples/story/08-task-a100-in-nonprod.yaml"
};
static const char examples_story_09_task_triple_h100[] = {
#embed "../../../examples/story/09-task-triple-h100.yaml"
};
static const char examples_story_10_task_over_budget[] = {
#embed "../../../examples/story/10-task-over-budget.yaml"
};
static const char examples_story_11_task_delete_pool[] = {
#embed "../../../examples/story/11-task-delete-pool.yaml"
};
static const char examples_story_12_task_two_more_l4[] = {
#embed "../../../examples/story/12-task-two-more-l4.yaml"
};
static const char examples_agents_instructions[] = {
#embed "../../../examples/agents/AGENTS.md"
};
static const char examples_agents_experiment[] = {
#embed "../../../examples/agents/experiment.yaml"
};
static const char examples_agents_grant[] = {
#embed "../../../examples/agents/grant.yaml"
};
static const char examples_agents_shop[] = {
#embed "../../../examples/agents/shop.yaml"
};
static const char examples_lease_pool[] = {
#embed "../../../examples/lease/pool.yaml"
};
static const char examples_lease_task[] = {
#embed "../../../examples/lease/task.yaml"
};
static const char manifests_admission_mutating_limits[] = {
#embed "../../../manifests/admission/mutating/limits.yaml"
};
static const char manifests_admission_mutating_stamps[] = {
#embed "../../../manifests/admission/mutating/stamps.yaml"
};
static const char manifests_admission_validating_agents[] = {
#embed "../../../manifests/admission/validating/agents.yaml"
};
static const char manifests_admission_validating_approvals[] = {
#embed "../../../manifests/admission/validating/approvals.yaml"
};
static const char manifests_admission_validating_changes[] = {
#embed "../../../manifests/admission/validating/changes.yaml"
};
static const char manifests_admission_validating_controller[] = {
#embed "../../../manifests/admission/validating/controller.yaml"
};
static const char manifests_admission_validating_delivery[] = {
#embed "../../../manifests/admission/validating/delivery.yaml"
};
static const char manifests_admission_validating_editing[] = {
#embed "../../../manifests/admission/validating/editing.yaml"
};
static const char manifests_admission_validating_emergencies[] = {
#embed "../../../manifests/admission/validating/emergencies.yaml"
};
static const char manifests_admission_validating_halt[] = {
#embed "../../../manifests/admission/validating/halt.yaml"
};
static const char manifests_admission_validating_kinds[] = {
#embed "../../../manifests/admission/validating/kinds.yaml"
};
static const char manifests_admission_validating_machines[] = {
#embed "../../../manifests/admission/validating/machines.yaml"
};
static const char manifests_admission_validating_namespaces[] = {
#embed "../../../manifests/admission/validating/namespaces.yaml"
};
static const char manifests_admission_validating_requester[] = {
#embed "../../../manifests/admission/validating/requester.yaml"
};
static const char manifests_admission_validating_system[] = {
#embed "../../../manifests/admission/validating/system.yaml"
};
static const char manifests_admission_validating_withdrawal[] = {
#embed "../../../manifests/admission/validating/withdrawal.yaml"
};
static const char manifests_deployment_controller[] = {
#embed "../../../manifests/deployment/controller.yaml"
};
static const char manifests_deployment_lease[] = {
#embed "../../../manifests/deployment/lease.yaml"
};
static const char manifests_deployment_namespace[] = {
#embed "../../../manifests/deployment/namespace.yaml"
};
static const char manifests_rbac_agents[] = {
#embed "../../../manifests/rbac/agents.yaml"
};
static const char manifests_rbac_controller[] = {
#embed "../../../manifests/rbac/controller.yaml"
};
static const char manifests_rbac_people[] = {
#embed "../../../manifests/rbac/people.yaml"
};
static const char manifests_webhook_webhook[] = {
#embed "../../../manifests/webhook/webhook.yaml"
};
static const char manifests_webhook_writes[] = {
#embed "../../../manifests/webhook/writes.yaml"
};

#define CARRIED(path, text) {path, text, sizeof text}

static const il_file files[] = {
    CARRIED("examples/company/01-people.yaml", examples_company_01_people),
    CARRIED("examples/company/02-namespaces.yaml", examples_company_02_namespaces),
    CARRIED("examples/company/03-teams.yaml", examples_company_03_teams),
    CARRIED("examples/company/04-policies.yaml", examples_company_04_policies),
    CARRIED("examples/company/05-month.yaml", examples_company_05_month),
    CARRIED("examples/company/06-today.yaml", examples_company_06_today),
    CARRIED("examples/company/07-writes.yaml", examples_company_07_writes),
    CARRIED("examples/story/01-namespaces.yaml", examples_story_01_namespaces),
    CARRIED("examples/story/02-prices.yaml", examples_story_02_prices),
    CARRIED("examples/story/03-policies.yaml", examples_story_03_policies),
    CARRIED("examples/story/04-agents.yaml", examples_story_04_agents),
    CARRIED("examples/story/05-pool-l4-batch.yaml", examples_story_05_pool_l4_batch),
    CARRIED("examples/story/06-pool-h100-inference.yaml", examples_story_06_pool_h100_inference),
    CARRIED("examples/story/07-task-small-change.yaml", examples_story_07_task_small_change),
    CARRIED("examples/story/08-task-a100-in-nonprod.yaml", examples_story_08_task_a100_in_nonprod),
    CARRIED("examples/story/09-task-triple-h100.yaml", examples_story_09_task_triple_h100),
    CARRIED("examples/story/10-task-over-budget.yaml", examples_story_10_task_over_budget),
    CARRIED("examples/story/11-task-delete-pool.yaml", examples_story_11_task_delete_pool),
    CARRIED("examples/story/12-task-two-more-l4.yaml", examples_story_12_task_two_more_l4),
    CARRIED("examples/agents/AGENTS.md", examples_agents_instructions),
    CARRIED("examples/agents/experiment.yaml", examples_agents_experiment),
    CARRIED("examples/agents/grant.yaml", examples_agents_grant),
    CARRIED("examples/agents/shop.yaml", examples_agents_shop),
    CARRIED("examples/lease/pool.yaml", examples_lease_pool),
    CARRIED("examples/lease/task.yaml", examples_lease_task),
    CARRIED("manifests/admission/mutating/limits.yaml", manifests_admission_mutating_limits),
    CARRIED("manifests/admission/mutating/stamps.yaml", manifests_admission_mutating_stamps),
    CARRIED("manifests/admission/validating/agents.yaml", manifests_admission_validating_agents),
    CARRIED("manifests/admission/validating/approvals.yaml", manifests_admission_validating_approvals),
    CARRIED("manifests/admission/validating/changes.yaml", manifests_admission_validating_changes),
    CARRIED("manifests/admission/validating/controller.yaml", manifests_admission_validating_controller),
    CARRIED("manifests/admission/validating/delivery.yaml", manifests_admission_validating_delivery),
    CARRIED("manifests/admission/validating/editing.yaml", manifests_admission_validating_editing),
    CARRIED("manifests/admission/validating/emergencies.yaml", manifests_admission_validating_emergencies),
    CARRIED("manifests/admission/validating/halt.yaml", manifests_admission_validating_halt),
    CARRIED("manifests/admission/validating/kinds.yaml", manifests_admission_validating_kinds),
    CARRIED("manifests/admission/validating/machines.yaml", manifests_admission_validating_machines),
    CARRIED("manifests/admission/validating/namespaces.yaml", manifests_admission_validating_namespaces),
    CARRIED("manifests/admission/validating/requester.yaml", manifests_admission_validating_requester),
    CARRIED("manifests/admission/validating/system.yaml", manifests_admission_validating_system),
    CARRIED("manifests/admission/validating/withdrawal.yaml", manifests_admission_validating_withdrawal),
    CARRIED("manifests/deployment/controller.yaml", manifests_deployment_controller),
    CARRIED("manifests/deployment/lease.yaml", manifests_deployment_lease),
    CARRIED("manifests/deployment/namespace.yaml", manifests_deployment_namespace),
    CARRIED("manifests/rbac/agents.yaml", manifests_rbac_agents),
    CARRIED("manifests/rbac/controller.yaml", manifests_rbac_controller),
    CARRIED("manifests/rbac/people.yaml", manifests_rbac_people),
    CARRIED("manifests/webhook/webhook.yaml", manifests_webhook_webhook),
    CARRIED("manifests/webhook/writes.yaml", manifests_webhook_writes),
};

const il_file *il_carried_files(void) { return files; }
int il_carried_count(void) { return sizeof files / sizeof files[0]; }
