package dev.millrace.connector.storage.sink.row;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.storage.store.FolderFields;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.jspecify.annotations.Nullable;

/**
 * Spells both sides of a folder {@code name=value} so that Spark, pyarrow and DuckDB read the same. They all prefer the folder's
 * value to the file's column. Where no spelling is right for all of them, it warns once for each field and cause.
 *
 * <p>Spark takes each {@code %XX} for one character, and the others take it for a byte of UTF-8, so only ASCII is escaped.
 */
public final class FolderValues {

    /** The limit of file systems, and of MinIO, for a folder's name. */
    private static final int FOLDER_BYTES_MAX = 255;

    /** Text that Spark or pyarrow may take for a number, apart from whole numbers that keep their digits. */
    private static final Pattern NUMBER =
            Pattern.compile("(?!(0|-?[1-9]\\d*)$) *[+-]?(\\d+(\\.\\d*)?|\\.\\d+)([eE][+-]?\\d+)?[dDfF]? *");

    private final ValueText text;
    private final boolean takesUnicode;
    private final List<String> onlyInFolders;
    private final boolean isEmptyNull;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /**
     * @param takesUnicode whether the store takes names with other characters than ASCII
     * @param onlyInFolders the fields that the files lack
     * @param isEmptyNull whether empty text has the folder of null
     */
    public FolderValues(ValueText text, boolean takesUnicode, List<String> onlyInFolders, boolean isEmptyNull) {
        this.text = text;
        this.takesUnicode = takesUnicode;
        this.onlyInFolders = onlyInFolders;
        this.isEmptyNull = isEmptyNull;
    }

    /**
     * Returns the side before the equals sign. Readers refuse a table with two spellings of a name, so it is all ASCII as long as the
     * files have the field under its right name.
     */
    String name(String field) {
        if (field.startsWith("_")) {
            warn(field, "begins with _, and pyarrow leaves out such folders; rename the field");
        }
        return onlyInFolders.contains(field)
                ? escaped(field)
                : PathSegment.of(field).replace("=", "%3D");
    }

    /**
     * Returns the side after the equals sign.
     *
     * @param start the folder's name up to there
     */
    String value(String start, String field, @Nullable SchemaAndValue found) throws BadRowException {
        if (found == null || found.value() == null) {
            return FolderFields.NULL;
        }
        try {
            String value = text.of(found.schema(), found.value());
            boolean isText = found.value() instanceof String
                    && (found.schema() == null || found.schema().name() == null);
            if (isText && NUMBER.matcher(value).matches()) {
                warn(field, "has text such as 007, which pyarrow and Spark may read as a number; give them its type");
            }
            return value.isEmpty() ? empty(field) : fitted(field, value, FOLDER_BYTES_MAX - bytes(start));
        } catch (ValueException e) {
            throw new BadRowException(e.in(field));
        }
    }

    /** Warns when a folder by time, such as {@code year=2026}, has the name of a field with another value. */
    void checkHidden(String field, String folderValue, SchemaAndValue found) {
        // A month 3 is in the folder 03.
        if (!isTextOf(found, folderValue) && !isTextOf(found, folderValue.replaceFirst("^0+(?=\\d)", ""))) {
            warn(
                    field,
                    Text.format(
                            "has the name of a folder in {path.format}, whose value readers show in its place; rename one"));
        }
    }

    private boolean isTextOf(SchemaAndValue found, String expected) {
        try {
            return found.value() != null
                    && text.of(found.schema(), found.value()).equals(expected);
        } catch (ValueException e) {
            return false; // The format refuses the record.
        }
    }

    private String empty(String field) {
        if (isEmptyNull) {
            return FolderFields.NULL;
        }
        warn(
                field,
                Text.format(
                        "has empty text, and Spark refuses a table with such a folder; for Spark, set {partition.empty.as.null=true}"));
        return "";
    }

    private String fitted(String field, String value, int bytesMax) throws ValueException {
        if (!takesUnicode && value.chars().anyMatch(c -> c >= 0x80)) {
            warn(
                    field,
                    "has other characters than ASCII, which Spark misreads when they are escaped; set LC_ALL=C.UTF-8");
        }
        if (value.equals(FolderFields.NULL)) {
            warn(field, "has the text " + FolderFields.NULL + ", which pyarrow reads as null");
        }
        boolean isOnlyCopy = onlyInFolders.contains(field);
        if (isOnlyCopy && !UTF_8.newEncoder().canEncode(value)) {
            throw new ValueException("has half of a surrogate pair, which UTF-8 can't hold");
        }
        // DuckDB reads NULL in any case as null, unless a letter is escaped.
        String whole = value.equalsIgnoreCase("NULL") || value.equals(FolderFields.NULL)
                ? PathSegment.escaped(value.substring(0, 1), c -> false) + value.substring(1)
                : escaped(value);
        if (bytes(whole) <= bytesMax) {
            return whole;
        }
        if (isOnlyCopy) {
            throw ValueException.of(
                    "is too long for a folder's name of {} bytes; shorten it, or set {partition.fields.in.files=true}",
                    FOLDER_BYTES_MAX);
        }
        warn(
                field,
                "has a value that is too long for a folder's name; readers show it cut, and only the files have it whole");
        return cut(value, bytesMax);
    }

    /** Cuts between two characters. */
    private String cut(String value, int bytesMax) {
        String checksum = PathSegment.checksum(value);
        String start = "";
        for (int end = 0; end < value.length(); ) {
            end = value.offsetByCodePoints(end, 1);
            String longer = escaped(value.substring(0, end));
            if (bytes(longer) + checksum.length() > bytesMax) {
                break;
            }
            start = longer;
        }
        return start + checksum;
    }

    private String escaped(String value) {
        return PathSegment.escaped(
                value, c -> c < 0x80 ? c != '=' && PathSegment.isPlain(c) : takesUnicode && isInXml(c));
    }

    /** The answers of S3 name a key in XML. */
    private static boolean isInXml(int character) {
        return Character.getType(character) != Character.SURROGATE && character != 0xFFFE && character != 0xFFFF;
    }

    private static int bytes(String text) {
        return text.getBytes(UTF_8).length;
    }

    private void warn(String field, Object problem) {
        if (warned.add(field + problem)) {
            Problem.of(Code.CHANGED_VALUE, "The folders' field '", Term.column(Printable.line(field)), "' ", problem)
                    .raise();
        }
    }
}
