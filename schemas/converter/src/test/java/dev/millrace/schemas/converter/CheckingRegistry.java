package dev.millrace.schemas.converter;

import dev.millrace.schemas.client.MemoryRegistry;
import dev.millrace.schemas.client.Registry;
import dev.millrace.schemas.client.RegistryRefusedException;
import dev.millrace.schemas.client.RegistryUnavailableException;
import dev.millrace.schemas.client.StoredSchema;
import java.util.UUID;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaCompatibility.SchemaCompatibilityType;

/** A registry in memory that checks compatibility with all earlier versions, counts its calls, and can be away. */
final class CheckingRegistry implements Registry {

    final MemoryRegistry memory = new MemoryRegistry();
    boolean checksForward;
    boolean isAway;
    int calls;

    @Override
    public int register(String subject, String schema, boolean normalize) {
        Schema added = new Schema.Parser().parse(schema);
        if (called().find(subject, schema, normalize) == null) {
            for (int version = 1; memory.version(subject, version) != null; version++) {
                Schema older = new Schema.Parser()
                        .parse(memory.version(subject, version).text());
                if (!reads(added, older) || (checksForward && !reads(older, added))) {
                    throw new RegistryRefusedException("incompatible", null, true);
                }
            }
        }
        return memory.register(subject, schema, normalize);
    }

    @Override
    public StoredSchema find(String subject, String schema, boolean normalize) {
        return called().find(subject, schema, normalize);
    }

    @Override
    public StoredSchema version(String subject, int version) {
        return called().version(subject, version);
    }

    @Override
    public StoredSchema byId(int id) {
        return called().byId(id);
    }

    @Override
    public StoredSchema byGuid(UUID guid) {
        return called().byGuid(guid);
    }

    private Registry called() {
        calls++;
        if (isAway) {
            throw new RegistryUnavailableException("the schema registry is unavailable", null);
        }
        return memory;
    }

    private static boolean reads(Schema reader, Schema writer) {
        return SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                        .getType()
                == SchemaCompatibilityType.COMPATIBLE;
    }
}
