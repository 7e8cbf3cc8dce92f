package dev.millrace.cli.command;

import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.DeclarationReader;
import dev.millrace.server.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.Option;

/** The argument {@code PATH} with the option {@code --set}: a connector file, a folder of them, or a pipeline. */
public final class DeclarationArgument {
    public static final String HELP =
            " PATH is a connector file (JSON or properties), a folder of them, or a pipeline.";

    private DeclarationArgument() {}

    public static Option setOption() {
        return Command.repeated("set", "VARIABLE=VALUE", "The value of one of the pipeline's variables.");
    }

    /** Returns the variables of a command that has no data folder of its own. */
    public static Map<String, String> defaultDataDir(Invocation invocation) {
        return Map.of("data.dir", invocation.path("data").toAbsolutePath().toString());
    }

    public static Path path(Invocation invocation) throws UsageException {
        return invocation.path(invocation.requiredArgument("PATH"));
    }

    /** Returns a reader with the variables of {@code --set} and further ones, such as {@code data.dir}. */
    public static DeclarationReader reader(Invocation invocation, Map<String, String> given) throws UsageException {
        Path layouts = Path.of(System.getProperty("millrace.home", "."), "config", "layouts");
        return new DeclarationReader(List.of(layouts), invocation.assignments("set"), given);
    }

    /** Names the skipped entries of a folder, and refuses a folder without connector files. */
    public static void requireContent(Invocation invocation, Declaration declaration) throws UsageException {
        declaration
                .skipped()
                .forEach(entry -> invocation.progress(
                        "note: " + entry + " is skipped: a subfolder or pipeline needs its own call"));
        if (declaration.kind() == Declaration.Kind.FOLDER
                && declaration.connectors().isEmpty()
                && declaration.errors().isEmpty()) {
            throw new UserError(
                    path(invocation) + " has no .json or .properties file and no pipeline.yaml: check the path");
        }
    }

    /** Reads the argument, and fails on the first file with an error. */
    public static Declaration read(Invocation invocation, Map<String, String> given) throws UsageException {
        Path path = path(invocation);
        Declaration declaration = reader(invocation, given).read(path);
        if (declaration.kind() == Declaration.Kind.FILE
                && !declaration.errors().isEmpty()
                && !path.toString().endsWith(".json")
                && LocalPlugins.ends(List.of()).types().anyMatch(type -> type.isFile(path.toString()))) {
            throw new UserError(path + " holds data, but this command takes a connector file, a folder of them, or a"
                    + " pipeline: millrace preview shows its rows, and millrace copy copies them");
        }
        return declaration.requireNoErrors();
    }
}
