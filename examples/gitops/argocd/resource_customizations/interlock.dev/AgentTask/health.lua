-- Reads status.phase if the status is for the current spec. A task that waits for approval is healthy, because a sync that waits
-- for health applies no new commit, and the next commit may contain the approval.
local health = {
  Planning = "Progressing",
  AwaitingApproval = "Healthy",
  Applying = "Progressing",
  Verifying = "Progressing",
  Succeeded = "Healthy",
  RollingBack = "Progressing",
  Denied = "Degraded",
  RolledBack = "Degraded",
  Failed = "Degraded",
  Stalled = "Degraded",
  Suspended = "Healthy",
}

local status = obj.status
if status == nil or status.observedGeneration ~= obj.metadata.generation then
  return { status = "Progressing", message = "Interlock has not processed this version yet" }
end
for _, condition in ipairs(status.conditions or {}) do
  if condition.type == "Stalled" and condition.status == "True" then
    return { status = "Degraded", message = condition.reason .. ": " .. condition.message }
  end
end
local phase = status.phase or "Planning"
return { status = health[phase] or "Unknown", message = phase .. ": " .. (status.message or "") }
