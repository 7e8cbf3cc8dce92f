package dev.millrace.connector.parquet.type;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.value.Unicode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.UUID;
import org.apache.kafka.connect.data.Schema;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/** Maps text, JSON and UUIDs to Parquet's types and back. */
final class TextTypes {

    private static final ValueText TEXT = ValueText.plain(ZoneOffset.UTC);
    private static final JsonFactory JSON = new JsonFactory();

    private TextTypes() {}

    static StoredType text(Schema schema) {
        return new StoredType(
                PrimitiveTypeName.BINARY, LogicalTypeAnnotation.stringType(), value -> utf8(TEXT.of(schema, value)));
    }

    /** Readers refuse a whole file for one invalid document. */
    static StoredType json(Schema schema) {
        return new StoredType(PrimitiveTypeName.BINARY, LogicalTypeAnnotation.jsonType(), value -> {
            byte[] text = utf8(TEXT.of(schema, value));
            if (!isJson(text)) {
                throw new ValueException("is no JSON");
            }
            return text;
        });
    }

    private static boolean isJson(byte[] text) {
        try (JsonParser json = JSON.createParser(text)) {
            return json.nextToken() != null && json.skipChildren().nextToken() == null;
        } catch (IOException e) {
            return false;
        }
    }

    private static byte[] utf8(String text) throws ValueException {
        return Unicode.require(text).getBytes(UTF_8);
    }

    static String loadText(Object value) throws ValueException {
        Binary bytes = (Binary) value;
        String text = bytes.toStringUsingUTF8();
        if (text.indexOf('\uFFFD') >= 0 && !Arrays.equals(text.getBytes(UTF_8), bytes.getBytes())) {
            throw new ValueException("has bytes that are not UTF-8");
        }
        return text;
    }

    static StoredType uuid() {
        return new StoredType(PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY, LogicalTypeAnnotation.uuidType(), value -> {
            String digits = value.toString().replace("-", "");
            if (digits.length() != 2 * StoredType.FIXED_BYTES || !digits.chars().allMatch(HexFormat::isHexDigit)) {
                throw new ValueException("is no UUID");
            }
            return HexFormat.of().parseHex(digits);
        });
    }

    static String loadUuid(Object value) {
        ByteBuffer bytes = ByteBuffer.wrap(((Binary) value).getBytes());
        return new UUID(bytes.getLong(), bytes.getLong()).toString();
    }
}
