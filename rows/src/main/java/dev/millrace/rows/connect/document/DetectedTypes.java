package dev.millrace.rows.connect.document;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.infer.NumberTraits;
import dev.millrace.rows.infer.Traits;
import dev.millrace.rows.value.Conversions;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Owns the types of a task's records. Records add fields and widen numbers. Values of different kinds make a field JSON text until
 * it is {@linkplain #settle settled}, and afterwards only if the rules say so. One thread at a time.
 */
@SuppressWarnings("ReferenceEquality") // A tree that holds a value is returned as the same object.
public final class DetectedTypes {

    private static final int FIELDS_MAX = 5000;

    /** A nested object with more names uses data as names. It stays JSON text, and so does all that is deeper. */
    private static final int NESTED_FIELDS_MAX = 200;

    private static final int TYPED_DEPTH_MAX = 20;

    private final TypeRules rules;
    private final Set<String> unseen;
    private final Map<String, String> mixed = new LinkedHashMap<>();
    private TypeTree root = TypeTree.NO_FIELDS;
    private int fieldCount;

    /** The types and the number of fields with the last observed record. */
    private TypeTree observed = root;

    private int observedCount;

    public DetectedTypes(TypeRules rules) {
        this.rules = rules;
        this.unseen = new TreeSet<>(rules.declared().keySet());
    }

    /** Returns the declared fields that no observed record has had. */
    public Set<String> unseen() {
        return unseen;
    }

    /** Returns the fields at the top that have only had nulls, and no declared type. */
    public List<String> untyped() {
        return root.members().keySet().stream()
                .filter(name -> hasNoValue(name) && !rules.declared().containsKey(name))
                .toList();
    }

    private boolean hasNoValue(Object field) {
        return root.member(field.toString()).traits() == Traits.NONE;
    }

    /** Returns the types as JSON, for a source offset. */
    public String stored() throws ValueException {
        return ValueText.COMPACT.of(null, root.stored());
    }

    /** Adds the result of {@link #stored}. */
    public void restore(String stored) throws ValueException {
        root = root.joinStored(Conversions.toMap(stored), rules).settled(true);
        fieldCount = root.fieldCount();
    }

    /** Adds those fields of {@link #stored} at the top that have had no value. */
    public void addUnobserved(String stored) throws ValueException {
        Map<?, ?> fields = Conversions.toMap(stored);
        fields.keySet().removeIf(name -> !hasNoValue(name));
        root = root.joinStored(fields, rules);
        fieldCount = root.fieldCount();
    }

    /**
     * Fixes the types, and returns their decoder.
     *
     * @param isComplete whether the whole input has been observed
     * @param onMissingName takes a field at the top in which a struct has a name that its object lacks, if the rules name the structs
     */
    public RecordDecoder settle(boolean isComplete, Consumer<String> onMissingName) {
        root = root.settled(isComplete);
        return new DetectedFields(root, rules.declared(), rules.structFields() == null ? field -> {} : onMissingName);
    }

    /** Reads an object, and returns whether it needs wider types. They change only with {@link #accept}, as its line may yet be malformed. */
    public boolean observe(JsonParser json) throws IOException, ValueException {
        mixed.clear();
        observedCount = fieldCount;
        observed = withFields(root, json);
        return observed != root;
    }

    /** Widens the types for the object that was just observed. Returns the fields that it makes text or JSON text, with those words. */
    public Map<String, String> accept() {
        root = observed;
        fieldCount = observedCount;
        return mixed;
    }

    private TypeTree withValue(TypeTree known, JsonParser json) throws IOException, ValueException {
        if (!rules.declared().isEmpty() && rules.declared().containsKey(known.path())) {
            unseen.remove(known.path());
            json.skipChildren();
            return known;
        }
        long traits = switch (json.currentToken()) {
            case VALUE_TRUE, VALUE_FALSE -> Traits.BOOLEAN;
            case VALUE_STRING -> Traits.TEXT;
            case START_ARRAY -> Traits.ARRAY;
            case START_OBJECT -> Traits.OBJECT;
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> NumberTraits.of(json);
            default -> Traits.NONE;
        };
        boolean holds = (known.traits() | traits) == known.traits() || Traits.isMixed(known.traits());
        TypeTree type = holds ? known : widened(known, traits);
        if (traits == Traits.OBJECT && type.traits() == traits) {
            return withFields(type, json);
        } else if (traits == Traits.ARRAY && type.traits() == traits) {
            return withElements(type, json);
        }
        json.skipChildren();
        return type;
    }

    private TypeTree widened(TypeTree type, long traits) throws ValueException {
        if (traits == Traits.OBJECT && type.traits() == Traits.NONE && rules.keepsDocuments(type.top())) {
            return joined(type, Traits.DOCUMENT);
        }
        long both = type.traits() | traits;
        if (Traits.isMixed(both)) {
            boolean isFixed = type.isSettled() && !(rules.mixesLater() && type.depth() == 1);
            boolean hasText = Traits.hasAny(isFixed ? type.traits() : both, Traits.TEXT);
            if (rules.mixesAsText() && type.depth() == 1 && hasText && !Traits.isMixed(both | Traits.SCALARS)) {
                mixed.put(type.path(), "text");
                return joined(type, Traits.SCALARS);
            }
            if (isFixed) {
                throw ValueException.of(
                                "is no {}, the type of the first rows ({field.{}.type=json} would hold it)",
                                type.typeName(),
                                Printable.line(type.path()))
                        .in(type.path());
            }
            mixed.put(type.path(), "JSON text");
        }
        return type.isSettled() && Traits.fitsScale(traits, type.traits())
                ? type
                : joined(type, type.depth() > TYPED_DEPTH_MAX ? Traits.ALL_KINDS : traits);
    }

    /** Only a place without members stays unmixed when it gets further traits. */
    private TypeTree joined(TypeTree type, long traits) {
        observedCount -= type.fieldCount();
        return type.join(traits, Map.of());
    }

    private TypeTree withElements(TypeTree array, JsonParser json) throws IOException, ValueException {
        TypeTree known = array.member(TypeTree.ELEMENTS);
        TypeTree wider = known;
        while (json.nextToken() != JsonToken.END_ARRAY) {
            wider = withValue(wider, json);
        }
        return wider == known && !array.members().isEmpty()
                ? array
                : array.join(Traits.ARRAY, Map.of(TypeTree.ELEMENTS, wider));
    }

    private TypeTree withFields(TypeTree known, JsonParser json) throws IOException, ValueException {
        TypeTree object = known;
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            TypeTree field = object.members().get(name);
            if (field == null && !countField(object, name)) {
                object = joined(object, Traits.ALL_KINDS);
                json.skipChildren();
                continue;
            }
            TypeTree wider = withValue(field == null ? object.member(name) : field, json);
            if (wider != field) {
                // One copy takes all changes of this object.
                object = object == known ? known.join(Traits.OBJECT, new LinkedHashMap<>(known.members())) : object;
                object.members().put(name, wider);
            }
        }
        return object;
    }

    /** Counts a new field. Returns false if its object must be JSON text instead. */
    private boolean countField(TypeTree object, String name) throws ValueException {
        boolean isFull = object.members().size() >= NESTED_FIELDS_MAX || observedCount >= FIELDS_MAX;
        if (object.depth() > 0 && (name.isEmpty() || isFull || object.traits() != Traits.OBJECT)) {
            return false;
        }
        if (name.isEmpty()) {
            throw new ValueException("has a field without a name");
        }
        if (object.members().size() >= FIELDS_MAX) {
            throw new ValueException(
                    "makes more than " + FIELDS_MAX + " different fields; name those to read in fields");
        }
        observedCount++;
        return true;
    }
}
