package dev.millrace.rows.avro;

/** The names of the properties of Avro schemas, and of the parameters of Connect schemas, that carry one model in the other. */
public final class Props {

    /** The namespace of Confluent's names. Existing subjects and Confluent's converter expect them. */
    public static final String NAMESPACE = "io.confluent.connect.avro";

    public static final String DEFAULT_RECORD = NAMESPACE + ".ConnectDefault";
    public static final String MAP_ENTRY = "MapEntry";
    public static final String KEY = "key";
    public static final String VALUE = "value";

    /** The name of a struct that stands for a union, with a field for each branch. */
    public static final String UNION = NAMESPACE + ".Union";

    // Properties of Avro's specification.
    public static final String LOGICAL_TYPE = "logicalType";
    public static final String SCALE = "scale";
    public static final String PRECISION = "precision";

    // Confluent's properties.
    public static final String NAME = "connect.name";
    public static final String VERSION = "connect.version";
    public static final String DOC = "connect.doc";
    public static final String PARAMETERS = "connect.parameters";
    public static final String DEFAULT = "connect.default";
    public static final String TYPE = "connect.type";
    public static final String INTERNAL_TYPE = "connect.internal.type";

    /** On a field: its name, where Avro forbids it. */
    public static final String FIELD_NAME = "millrace.name";

    /** On a field or an array: the branches of its union that records of this version use. The others are for older versions. */
    public static final String USED_BRANCHES = "millrace.types";

    /** On a map: the type of its keys as text, where they are more than plain strings. */
    public static final String KEY_TYPE = "millrace.keys";

    /** On a decimal: its scale, where it is negative. */
    public static final String NEGATIVE_SCALE = "millrace.scale";

    /** On a type: a default that Avro's JSON can't hold, in the binary encoding and Base64. */
    public static final String BINARY_DEFAULT = "millrace.default";

    // Confluent's parameters.
    public static final String DECLARED_PRECISION = "connect.decimal.precision";
    public static final String FIXED_SIZE = "connect.fixed.size";
    public static final String ENUM = NAMESPACE + ".Enum";
    public static final String ENUM_DOC_PREFIX = NAMESPACE + ".enum.doc.";
    public static final String ENUM_DEFAULT_PREFIX = NAMESPACE + ".enum.default.";
    public static final String RECORD_DOC = NAMESPACE + ".record.doc";
    public static final String FIELD_DOC_PREFIX = NAMESPACE + ".field.doc.";

    /** Marks a default that belongs to an Avro field instead of its type. */
    public static final String FIELD_DEFAULT = NAMESPACE + ".field.default";

    /** A property with this prefix is a parameter too, and the reverse. */
    public static final String SHARED_PREFIX = "avro";

    private Props() {}
}
