package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.sink.row.Shape.Input;
import dev.millrace.connector.values.ValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;

/** Chooses the column for a key that is a single value without a name, such as the key of a job's result. */
final class KeyField {

    private static final String FALLBACK = "record_key";

    /** Such a key may equal a count, a sum or a flag by chance. */
    private static final Pattern COMMON_VALUE = Pattern.compile("-?[0-9.]*|true|false");

    private static final Pattern ID = Pattern.compile("(?i:(.*[^\\p{L}])?(id|key))|.*\\p{Ll}(Id|ID|Key)");

    private KeyField() {}

    /** Returns the only field of the value that repeats the key, or else the name for a column of its own. */
    static String choose(SinkRecord record, Map<String, Input> value) throws RowException {
        String key = String.valueOf(record.key());
        boolean needsId = COMMON_VALUE.matcher(key).matches();
        List<String> equal = new ArrayList<>();
        for (Map.Entry<String, Input> field : value.entrySet()) {
            String name = field.getKey();
            try {
                Object given = field.getValue().source().value(record);
                if (given != null
                        && key.equals(given.toString())
                        && (!needsId || ID.matcher(name).matches())) {
                    equal.add(name);
                }
            } catch (ValueException e) {
                throw new RowException("field '" + name + "' " + e.reason());
            }
        }
        return equal.size() == 1 ? equal.get(0) : FALLBACK;
    }
}
