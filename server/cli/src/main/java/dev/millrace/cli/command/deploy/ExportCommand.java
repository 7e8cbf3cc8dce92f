package dev.millrace.cli.command.deploy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.deploy.Export;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.cli.Options;

/** {@code millrace export}: writes the cluster's connectors as files. */
public final class ExportCommand extends RestCommand {

    public ExportCommand() {
        super(
                "export",
                "[NAME]...",
                "Writes these connectors, the parts of these pipelines, or all, as JSON that apply takes. Secrets are written as [hidden].");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.valued(
                        "to", "FOLDER", "The folder for the files. Without it, one connector is printed."))
                .addOption(Command.valued("deployment", "NAME", "Write only the connectors of this deployment."))
                .addOption(Command.flag("force", "Replace files that differ."));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException, JsonProcessingException {
        Optional<String> folder = invocation.value("to");
        if (folder.isEmpty() && invocation.arguments().size() != 1) {
            throw new UsageException("--to is missing: name a folder, or one connector to print");
        }
        Map<String, JsonNode> documents = Export.documents(client, SelectionOptions.select(invocation, client));
        if (folder.isEmpty() && documents.size() > 1) {
            throw new UsageException("--to is missing: name a folder for the pipeline's parts");
        }
        if (folder.isEmpty()) {
            JsonNode document = documents.values().iterator().next();
            return new Result(document, Export.text(document).lines().toList());
        }
        List<String> files = Export.write(documents, invocation.path(folder.get()), invocation.has("force")).stream()
                .map(Path::toString)
                .toList();
        return new Result(Map.of("files", files), files.isEmpty() ? List.of("no connectors") : files);
    }
}
