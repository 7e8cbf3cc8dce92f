package dev.millrace.connector.csv;

import dev.millrace.connector.csv.source.CsvRows;
import dev.millrace.connector.csv.source.CsvSourceFormat;
import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.config.SchemaSettings;
import dev.millrace.connector.csv.source.row.ColumnWarnings;
import dev.millrace.connector.storage.Stores;
import dev.millrace.connector.storage.source.FileRecords;
import dev.millrace.connector.storage.source.OpenFile;
import dev.millrace.connector.storage.source.config.FileSettings;
import dev.millrace.connector.storage.source.config.InputFiles;
import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.source.offset.KnownFile;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.infer.FoundType;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Prints the fields, types and first records that the connector would make of a file, without a broker. Its arguments are files
 * with the settings of a connector, single settings, or CSV files.
 */
public final class Preview {

    private static final int RECORDS_MAX = 5;

    private final PrintStream out;

    Preview(PrintStream out) {
        this.out = out;
    }

    /** Runs the preview. Ends with status 1 when the connector could not read the files. */
    public static void main(String... arguments) {
        try {
            new Preview(System.out).show(settings(arguments));
        } catch (IOException | KafkaException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    /** Returns the settings that the arguments make together. Types are looked for unless they say otherwise. */
    static Map<String, String> settings(String... arguments) throws IOException {
        Map<String, String> settings =
                new HashMap<>(Map.of(FileSettings.TOPIC, "preview", SchemaSettings.GENERATION, "true"));
        for (String argument : arguments) {
            int equals = argument.indexOf('=');
            if (argument.endsWith(".properties")) {
                Properties file = new Properties();
                try (Reader reader = Files.newBufferedReader(Path.of(argument))) {
                    file.load(reader);
                }
                settings.remove(SchemaSettings.GENERATION);
                file.stringPropertyNames().forEach(name -> settings.put(name, file.getProperty(name)));
            } else if (equals > 0) {
                settings.put(argument.substring(0, equals), argument.substring(equals + 1));
            } else {
                settings.merge(
                        FileSettings.INPUT_PATH, argument.replace(",", "\\,"), (one, other) -> one + "," + other);
            }
        }
        return settings;
    }

    void show(Map<String, String> settings) throws IOException {
        Map<String, String> readOnly = new HashMap<>(settings);
        readOnly.remove(FileSettings.PROCESSING_EXTENSION);
        CsvSourceConfig config = new CsvSourceConfig(readOnly);
        try (Stores stores = config.files().stores()) {
            show(config);
        }
    }

    private void show(CsvSourceConfig config) throws IOException {
        List<Location> files = new InputFiles(config.files(), Clock.systemUTC()).list();
        if (files.isEmpty()) {
            out.println("no files in " + config.files().inputPath());
            return;
        }
        Location file = files.get(0);
        out.println(file + (files.size() == 1 ? "" : ", the first of " + files.size() + " files"));
        FileLook look = file.look();
        var format = new CsvSourceFormat(config, new ColumnWarnings(out::println));
        try (var records = new FileRecords(
                        OpenFile.open(look, format, null), format, KnownFile.unread(file, look.id()), () -> "preview");
                SourceFile again = SourceFile.open(file, config.files());
                CsvRows table = format.read(again, null)) {
            if (table == null) {
                out.println("has no rows");
                return;
            }
            showFields(table);
            showRecords(records);
            showTypes(table.types());
        }
    }

    private void showFields(CsvRows table) {
        out.println();
        for (Field field : table.shape().valueSchema().fields()) {
            out.printf("%-24s %s%n", field.name(), type(field.schema()));
        }
    }

    private static String type(Schema schema) {
        String name = schema.name() == null
                ? schema.type().getName()
                : schema.name().substring(schema.name().lastIndexOf('.') + 1);
        return schema.isOptional() ? name + ", may be null" : name;
    }

    private void showRecords(FileRecords records) throws IOException {
        out.println();
        for (int i = 0; i < RECORDS_MAX; i++) {
            SourceRecord record;
            try {
                record = records.next();
            } catch (ConnectException e) {
                out.println(e.getMessage());
                return;
            }
            if (record == null) {
                return;
            }
            out.println((record.key() == null ? "" : text(record.keySchema(), record.key()) + " ")
                    + text(record.valueSchema(), record.value()));
        }
    }

    private static String text(Schema schema, @Nullable Object value) {
        if (value instanceof Struct struct && ValueText.isNested(struct)) {
            return text(struct);
        }
        try {
            return value == null ? "null" : ValueText.plain(ZoneOffset.UTC).of(schema, value);
        } catch (ValueException e) {
            return e.getMessage();
        }
    }

    private static String text(Struct struct) {
        List<String> fields = new ArrayList<>();
        for (Field field : struct.schema().fields()) {
            fields.add(field.name() + ": " + text(field.schema(), struct.get(field)));
        }
        return "{" + String.join(", ", fields) + "}";
    }

    /** Shows how to keep the types, whatever later files have. */
    private void showTypes(Map<String, FoundType> types) {
        if (types.isEmpty()) {
            return;
        }
        out.println();
        out.println("# These settings keep the types, whatever later files have:");
        new TreeMap<>(types).forEach((column, type) -> {
            // As in a properties file, where a blank would end the name.
            String prefix = "field." + column.replaceAll("([ :=\\\\])", "\\\\$1");
            String format = type.format();
            out.println(prefix + ".type=" + type.name());
            if (format != null) {
                out.println(prefix + (type.isNumber() ? ".decimal=" + format.charAt(0) : ".format=" + format));
            }
            if (format != null && type.isNumber() && format.length() > 1) {
                out.println(prefix + ".thousands=" + (int) format.charAt(1));
            }
        });
    }
}
