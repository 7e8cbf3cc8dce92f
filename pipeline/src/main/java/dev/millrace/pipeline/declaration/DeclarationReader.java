package dev.millrace.pipeline.declaration;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Reads a connector file, a folder of them, or a pipeline.
 *
 * @param layoutDirectories folders of shared layouts
 * @param settings values of a pipeline's variables, and of {@code data.dir} and {@code pipeline.dir}
 * @param given further variables of the caller
 */
public record DeclarationReader(List<Path> layoutDirectories, Map<String, String> settings, Map<String, String> given) {

    /**
     * Reads a path. A folder with a {@value PipelineFile#NAME} is a pipeline.
     *
     * @throws PipelineException when the path is missing, or the pipeline is wrong
     */
    public Declaration read(Path path) {
        if (!Files.exists(path)) {
            throw new PipelineException(
                    "no file or folder " + path + ": name a connector file, a folder of them, or a pipeline");
        }
        boolean folder = Files.isDirectory(path);
        if (folder ? Files.exists(path.resolve(PipelineFile.NAME)) : hasExtension(path, "ya?ml")) {
            return pipeline(PipelineFile.read(path, layoutDirectories));
        }
        if (!settings.isEmpty()) {
            throw new PipelineException(path + ": only pipelines have variables: leave out --set");
        }
        if (!folder) {
            return connectors(Declaration.Kind.FILE, List.of(path), List.of());
        }
        List<Path> entries = entries(path);
        return connectors(
                Declaration.Kind.FOLDER,
                entries.stream()
                        .filter(entry -> !Files.isDirectory(entry) && hasExtension(entry, "json|properties"))
                        .toList(),
                entries.stream()
                        .filter(entry -> Files.isDirectory(entry) || hasExtension(entry, "ya?ml"))
                        .toList());
    }

    private static Declaration connectors(Declaration.Kind kind, List<Path> files, List<Path> skipped) {
        Map<String, DeclaredConnector> connectors = new LinkedHashMap<>();
        List<Problem> errors = new ArrayList<>();
        for (Path file : files) {
            try {
                DeclaredConnector connector =
                        hasExtension(file, "properties") ? ConnectorProperties.read(file) : ConnectorJson.read(file);
                DeclaredConnector first = connectors.putIfAbsent(connector.name(), connector);
                if (first != null) {
                    errors.add(Problem.of(
                            Code.INVALID_PIPELINE,
                            connector.where("name"),
                            ": " + first.file() + " declares " + connector.name() + " too: rename or remove one"));
                }
            } catch (PipelineException e) {
                errors.addAll(e.problems());
            }
        }
        return new Declaration(null, kind, List.copyOf(connectors.values()), null, skipped, List.copyOf(errors));
    }

    private Declaration pipeline(PipelineFile file) {
        Map<String, String> declared = new HashMap<>(settings);
        Map<String, String> builtIn = new HashMap<>(given);
        builtIn.put("pipeline.dir", folderOf(file.file()).toString());
        for (String name : List.of("data.dir", "pipeline.dir")) {
            String value = file.variables().containsKey(name) ? null : declared.remove(name);
            if (value != null) {
                builtIn.put(name, value);
            }
        }
        return Declaration.of(file.resolve(declared, builtIn));
    }

    private static List<Path> entries(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> !String.valueOf(entry.getFileName()).startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new PipelineException(folder + ": can't be listed: check its permissions", e);
        }
    }

    private static Path folderOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().normalize().getParent());
    }

    private static boolean hasExtension(Path file, String extensions) {
        return file.toString().matches("(?is).*\\.(" + extensions + ")");
    }
}
