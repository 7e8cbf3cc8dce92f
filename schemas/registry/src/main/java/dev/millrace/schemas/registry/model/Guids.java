package dev.millrace.schemas.registry.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.rows.MessageDigests;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Computes the GUID of a schema. Records carry it in a header, so it must be the MD5 that Confluent's registry computes. */
public final class Guids {

    public static final int BYTES = 16;

    private static final List<String> RULE_LISTS = List.of("migrationRules", "domainRules", "encodingRules");
    private static final List<String> RULE_FIELDS =
            List.of("name", "doc", "kind", "mode", "type", "tags", "params", "expr", "onSuccess", "onFailure");
    private static final byte PRESENT = 1;

    private final MessageDigest md5 = MessageDigests.of("MD5");

    private Guids() {}

    public static UUID of(Definition definition) {
        var guids = new Guids();
        guids.add(definition.text());
        for (Reference reference : definition.references()) {
            guids.add(reference);
        }
        if (definition.metadata() != null) {
            guids.add(definition.metadata());
        }
        if (definition.ruleSet() != null) {
            guids.addRules(definition.ruleSet());
        }
        return of(guids.md5.digest());
    }

    /** Returns the GUID with these {@value #BYTES} bytes. */
    public static UUID of(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new UUID(buffer.getLong(), buffer.getLong());
    }

    /** Reads 32 hexadecimal digits, with or without hyphens. */
    public static Optional<UUID> parse(String text) {
        String digits = text.replace("-", "");
        return digits.length() == 2 * BYTES && digits.chars().allMatch(HexFormat::isHexDigit)
                ? Optional.of(of(HexFormat.of().parseHex(digits)))
                : Optional.empty();
    }

    private void add(String text) {
        md5.update(text.getBytes(UTF_8));
    }

    private void add(Reference reference) {
        add(reference.name());
        add(reference.subject());
        md5.update(
                ByteBuffer.allocate(Integer.BYTES).putInt(reference.version()).array());
    }

    private void add(Metadata metadata) {
        md5.update(PRESENT);
        metadata.tags().forEach((path, names) -> add(path + String.join("", names)));
        metadata.properties().forEach((name, value) -> add(name + value));
        add(String.join("", metadata.sensitive()));
    }

    private void addRules(JsonNode ruleSet) {
        md5.update(PRESENT);
        for (String list : RULE_LISTS) {
            for (JsonNode rule : ruleSet.path(list)) {
                RULE_FIELDS.forEach(field -> addTexts(rule.path(field)));
                if (rule.path("disabled").booleanValue()) {
                    md5.update(PRESENT);
                }
            }
        }
        addTexts(ruleSet.path("enableAt"));
    }

    private void addTexts(JsonNode value) {
        if (value.isObject()) {
            for (Map.Entry<String, JsonNode> member : value.properties()) {
                add(member.getKey() + member.getValue().asText());
            }
        } else if (value.isArray()) {
            value.forEach(element -> add(element.asText()));
        } else if (value.isTextual()) {
            add(value.textValue());
        }
    }
}
