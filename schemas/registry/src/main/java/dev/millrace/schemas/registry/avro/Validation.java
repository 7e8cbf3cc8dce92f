package dev.millrace.schemas.registry.avro;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import java.util.Collection;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;
import org.jspecify.annotations.Nullable;

/**
 * Checks names and defaults by the rules of Avro's strict parser. That parser has no bound: nested defaults can take it exponential
 * time, and a default that contains itself overflows its stack.
 */
final class Validation {

    private final Budget budget = new Budget("Checking the schema's defaults", AvroSchema.DEPTH_MAX);

    private Validation() {}

    static void check(Collection<Schema> namedTypes) {
        var validation = new Validation();
        for (Schema type : namedTypes) {
            checkNames(type);
            validation.checkDefaults(type);
        }
    }

    private static void checkNames(Schema type) {
        checkName("type name", type.getName());
        if (type.getType() == Schema.Type.ENUM) {
            type.getEnumSymbols().forEach(symbol -> checkName("enum symbol", symbol));
        } else if (type.getType() == Schema.Type.RECORD) {
            type.getFields().forEach(field -> checkName("field name", field.name()));
        }
        if (type.getNamespace() != null) {
            for (String part : type.getNamespace().split("\\.", -1)) {
                checkName("namespace part", part);
            }
        }
    }

    private static void checkName(String kind, String name) {
        if (!NameValidator.STRICT_VALIDATOR.validate(name).isOK()) {
            throw invalid("The " + kind + " '" + name
                    + "' is not valid in Avro: use A-Z, a-z, 0-9 and _ with no digit first");
        }
    }

    private void checkDefaults(Schema type) {
        if (type.getType() != Schema.Type.RECORD) {
            return;
        }
        for (Schema.Field field : type.getFields()) {
            if (field.hasDefaultValue() && !fits(field.schema(), Accessor.defaultValue(field), 0)) {
                throw invalid("The default of field '" + field.name() + "' in " + type.getFullName() + " is no "
                        + field.schema().getName() + ": correct it");
            }
        }
    }

    private static RegistryException invalid(String message) {
        return new RegistryException(
                ErrorCode.INVALID_SCHEMA, message + ", or set validateNewSchemas to false in the subject's config");
    }

    private boolean fits(Schema type, @Nullable JsonNode value, int depth) {
        budget.spend(1);
        if (value == null) {
            return false;
        }
        return switch (type.getType()) {
            case ARRAY -> value.isArray() && allFit(type.getElementType(), value, budget.reach(depth + 1));
            case MAP -> value.isObject() && allFit(type.getValueType(), value, budget.reach(depth + 1));
            case RECORD -> value.isObject() && fieldsFit(type, value, budget.reach(depth + 1));
            case UNION -> fitsAny(type, value, depth);
            default -> type.isValidDefault(value);
        };
    }

    private boolean allFit(Schema type, JsonNode values, int depth) {
        for (JsonNode value : values) {
            if (!fits(type, value, depth)) {
                return false;
            }
        }
        return true;
    }

    private boolean fieldsFit(Schema record, JsonNode value, int depth) {
        for (Schema.Field field : record.getFields()) {
            JsonNode member = value.has(field.name()) ? value.get(field.name()) : Accessor.defaultValue(field);
            if (!fits(field.schema(), member, depth)) {
                return false;
            }
        }
        return true;
    }

    private boolean fitsAny(Schema union, JsonNode value, int depth) {
        for (Schema branch : union.getTypes()) {
            if (fits(branch, value, depth)) {
                return true;
            }
        }
        return false;
    }
}
