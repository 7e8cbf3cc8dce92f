package dev.millrace.server.config;

import dev.millrace.server.UserError;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;

/** Reads a properties file, such as Apache Kafka's server.properties. */
public final class PropertiesFile {

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private PropertiesFile() {}

    /**
     * Reads the file.
     *
     * @throws UserError when it can't be read
     */
    public static Map<String, String> read(Path file) {
        var properties = new Properties();
        try {
            properties.load(new StringReader(text(Files.readAllBytes(file))));
        } catch (NoSuchFileException e) {
            throw new UserError("no file " + file + ": name a properties file, or none for the defaults", e);
        } catch (IOException | IllegalArgumentException e) {
            throw new UserError(file + ": can't be read as properties: " + e.getMessage(), e);
        }
        Map<String, String> read = new LinkedHashMap<>();
        properties
                .stringPropertyNames()
                .forEach(key -> read.put(key, properties.getProperty(key).strip()));
        return read;
    }

    /**
     * Decodes UTF-8, the default of editors, or else ISO-8859-1, the charset of Java's properties. Text in ISO-8859-1 with
     * letters beyond ASCII is hardly ever valid UTF-8.
     */
    private static String text(byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }
}
