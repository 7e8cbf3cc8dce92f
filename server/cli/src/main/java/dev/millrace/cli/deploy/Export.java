package dev.millrace.cli.deploy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.cli.client.RestClient;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/** Writes connectors as the files that {@code apply} and {@code POST /connectors} take. */
public final class Export {
    private static final int FILE_NAME_LENGTH_MAX = 100;

    private Export() {}

    /** Returns the document of each connector, without secrets. */
    public static Map<String, JsonNode> documents(RestClient client, Map<String, ConnectorSummary> connectors) {
        var masking = new Masking(client);
        Map<String, JsonNode> documents = new LinkedHashMap<>();
        connectors.forEach((name, summary) -> {
            ObjectNode document = JsonNodeFactory.instance.objectNode().put("name", name);
            if (summary.state() != TargetState.RUNNING) {
                document.put("initial_state", summary.state().name());
            }
            ObjectNode config = document.putObject("config");
            masking.config(name).forEach(config::put);
            config.remove("name");
            documents.put(name, document);
        });
        return documents;
    }

    public static String text(JsonNode document) throws JsonProcessingException {
        return new ObjectMapper()
                        .writer(new DefaultPrettyPrinter(Separators.createDefaultInstance()
                                .withObjectFieldValueSpacing(Separators.Spacing.AFTER)))
                        .writeValueAsString(document)
                + "\n";
    }

    /** Writes a file for each connector. Without {@code force}, writes none if one would replace another text. */
    public static List<Path> write(Map<String, JsonNode> documents, Path folder, boolean force) {
        try {
            Map<Path, String> files = new LinkedHashMap<>();
            for (Map.Entry<String, JsonNode> document : documents.entrySet()) {
                Path file = folder.resolve(fileName(document.getKey()));
                String text = text(document.getValue());
                if (!force
                        && Files.exists(file)
                        && !Arrays.equals(Files.readAllBytes(file), text.getBytes(StandardCharsets.UTF_8))) {
                    throw new UserError(
                            file + " exists and differs: choose another folder, or replace it with --force");
                }
                files.put(file, text);
            }
            if (!Files.isDirectory(folder)) {
                Files.createDirectories(folder);
            }
            for (Map.Entry<Path, String> file : files.entrySet()) {
                Path draft =
                        Files.writeString(folder.resolve("." + file.getKey().getFileName() + ".tmp"), file.getValue());
                Files.move(draft, file.getKey(), StandardCopyOption.ATOMIC_MOVE);
            }
            return List.copyOf(files.keySet());
        } catch (IOException e) {
            throw new UserError(
                    folder + " can't be written (" + e.getClass().getSimpleName() + ": " + e.getMessage()
                            + "): choose another folder",
                    e);
        }
    }

    /** Returns a name that stays in the folder, is not hidden, and is unique also where upper and lower case are equal. */
    static String fileName(String connector) {
        String safe = connector.toLowerCase(Locale.ROOT).replaceAll("^[.-]|[^a-z0-9._-]", "_");
        safe = safe.substring(0, Math.min(safe.length(), FILE_NAME_LENGTH_MAX));
        String hash = UUID.nameUUIDFromBytes(connector.getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, 8);
        return safe + (safe.equals(connector) ? "" : "-" + hash) + ".json";
    }
}
