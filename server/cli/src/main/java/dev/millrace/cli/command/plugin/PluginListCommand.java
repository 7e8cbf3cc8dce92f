package dev.millrace.cli.command.plugin;

import dev.millrace.cli.TextTable;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.DryRunOptions;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.ResultCommand;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.plugin.ListedPlugin;
import dev.millrace.cli.plugin.PluginList;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.ConnectWorker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.Options;

/** {@code millrace plugin list}: lists the plugins on this machine, by folder. */
public final class PluginListCommand extends ResultCommand {

    public PluginListCommand() {
        super(
                "plugin list",
                "",
                "Lists the bundled and the installed plugins on this machine, with their kinds, versions and folders.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(DryRunOptions.pluginPathOption())
                .addOption(Command.valued("config", "FILE", "A server's properties, for its connect.plugin.path."));
    }

    @Override
    protected Result run(Invocation invocation) throws UsageException, IOException {
        List<ListedPlugin> listed;
        try (Plugins plugins = ConnectWorker.discoverPlugins(DryRunOptions.worker(invocation))) {
            listed = PluginList.of(plugins);
        }
        Map<String, TextTable> tables = new LinkedHashMap<>();
        for (ListedPlugin plugin : listed) {
            tables.computeIfAbsent(title(plugin), title -> new TextTable("KIND", "VERSION", "CLASS"))
                    .add(plugin.kind(), plugin.version(), plugin.className());
        }
        List<String> lines = new ArrayList<>();
        tables.forEach((title, table) -> {
            lines.addAll(lines.isEmpty() ? List.of(title) : List.of("", title));
            lines.addAll(table.lines());
        });
        return new Result(Map.of("plugins", listed), lines);
    }

    private static String title(ListedPlugin plugin) {
        if (plugin.folder() == null) {
            return "Built in";
        }
        return (plugin.bundled() ? "Bundled" : "Installed")
                + (plugin.artifact() == null ? "" : " from " + plugin.artifact()) + " in " + plugin.folder();
    }
}
