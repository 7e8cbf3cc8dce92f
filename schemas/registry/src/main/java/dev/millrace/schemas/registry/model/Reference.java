package dev.millrace.schemas.registry.model;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;

/** Names the version of a subject that defines a type which a schema uses. */
public record Reference(String name, String subject, int version) {

    static Reference read(JsonNode json) {
        String name = Json.text(json, "name");
        String subject = Json.text(json, "subject");
        if (name == null || subject == null || !json.hasNonNull("version")) {
            throw new RegistryException(
                    ErrorCode.INVALID_SCHEMA, "A reference is incomplete: give its name, subject and version");
        }
        return new Reference(name, subject, Json.integer(json, "version", 0));
    }

    JsonNode toJson() {
        return Json.object().put("name", name).put("subject", subject).put("version", version);
    }

    /** Returns the referenced version. A subject without a context is in the context of the referrer. */
    public VersionKey target(String referrer) {
        String target = Subjects.normalize(subject);
        boolean hasContext = !Subjects.context(target).equals(Subjects.DEFAULT_CONTEXT);
        return new VersionKey(hasContext ? target : Subjects.context(referrer) + target, version);
    }
}
