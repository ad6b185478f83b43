import JSON
import KubeCore

extension Condition: SchemaValue {
    /// The schema and limits of `metav1.Condition`.
    public static var schema: Schema {
        Schema([
            "type": "object",
            "required": ["type", "status", "reason", "lastTransitionTime"],
            "properties": [
                "type": ["type": "string", "description": "Type of the condition.", "maxLength": 316],
                "status": [
                    "type": "string", "description": "Status of the condition.", "enum": ["True", "False", "Unknown"],
                ],
                "reason": [
                    "type": "string", "description": "Machine-readable reason for the status.", "maxLength": 1024,
                ],
                "message": [
                    "type": "string", "description": "Human-readable reason for the status.", "maxLength": 32768,
                ],
                "observedGeneration": [
                    "type": "integer", "format": "int64",
                    "description": "Generation of the spec that the condition describes.",
                ],
                "lastTransitionTime": [
                    "type": "string", "format": "date-time", "description": "When the status last changed.",
                ],
            ],
        ])
    }
}
