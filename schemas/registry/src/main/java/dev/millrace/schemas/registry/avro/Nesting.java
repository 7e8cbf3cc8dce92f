package dev.millrace.schemas.registry.avro;

import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import java.util.IdentityHashMap;
import org.apache.avro.ParseContext;
import org.apache.avro.Schema;
import org.apache.avro.util.SchemaResolver;

/**
 * Measures a schema before Avro resolves its names. Avro walks from each named type to all that it contains, and recurses along
 * names, so a flat text can cost it minutes or its stack. This class takes the same walks within a budget.
 */
final class Nesting {

    private final ParseContext names;
    private final Budget budget;

    /** The levels of each record that this walk has entered; 0 until the walk leaves it, so a cycle counts once. */
    private final IdentityHashMap<Schema, Integer> levelsByRecord = new IdentityHashMap<>();

    private Nesting(ParseContext names, Budget budget) {
        this.names = names;
        this.budget = budget;
    }

    static void check(Schema unresolved, ParseContext names, Budget budget) {
        new Nesting(names, budget).levels(unresolved, 0);
        for (Schema named : names.typesByName().values()) {
            new Nesting(names, budget).levels(named, 0);
        }
    }

    private int levels(Schema use, int above) {
        budget.spend(1);
        Schema schema = SchemaResolver.isUnresolvedSchema(use) ? definitionOf(use) : use;
        int levels = switch (schema.getType()) {
            case ARRAY -> 1 + levels(schema.getElementType(), budget.reach(above + 1));
            case MAP -> 1 + levels(schema.getValueType(), budget.reach(above + 1));
            case UNION -> unionLevels(schema, above);
            case RECORD -> recordLevels(schema, above);
            default -> 0;
        };
        budget.reach(above + levels);
        return levels;
    }

    private int unionLevels(Schema union, int above) {
        int levels = 0;
        for (Schema branch : union.getTypes()) {
            levels = Math.max(levels, levels(branch, above));
        }
        return levels;
    }

    private int recordLevels(Schema record, int above) {
        Integer known = levelsByRecord.putIfAbsent(record, 0);
        if (known != null) {
            return known;
        }
        int below = 0;
        for (Schema.Field field : record.getFields()) {
            below = Math.max(below, levels(field.schema(), budget.reach(above + 1)));
        }
        levelsByRecord.put(record, below + 1);
        return below + 1;
    }

    private Schema definitionOf(Schema placeholder) {
        String name = SchemaResolver.getUnresolvedSchemaName(placeholder);
        Schema definition = names.getNamedSchema(name);
        if (definition == null) {
            throw new RegistryException(
                    ErrorCode.INVALID_SCHEMA,
                    "The schema uses the unknown type '" + name + "': define it, or name its subject in 'references'");
        }
        return definition;
    }
}
