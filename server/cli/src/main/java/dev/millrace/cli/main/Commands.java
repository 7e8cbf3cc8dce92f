package dev.millrace.cli.main;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.cluster.ClusterRebalanceCommand;
import dev.millrace.cli.command.cluster.ClusterRemoveCommand;
import dev.millrace.cli.command.cluster.ClusterStartCommand;
import dev.millrace.cli.command.cluster.ClusterStatusCommand;
import dev.millrace.cli.command.cluster.ClusterStopCommand;
import dev.millrace.cli.command.deploy.ApplyCommand;
import dev.millrace.cli.command.deploy.DeleteCommand;
import dev.millrace.cli.command.deploy.DescribeCommand;
import dev.millrace.cli.command.deploy.DiffCommand;
import dev.millrace.cli.command.deploy.ExportCommand;
import dev.millrace.cli.command.deploy.GetCommand;
import dev.millrace.cli.command.deploy.HistoryCommand;
import dev.millrace.cli.command.deploy.RestartCommand;
import dev.millrace.cli.command.deploy.RollbackCommand;
import dev.millrace.cli.command.deploy.TargetStateCommand;
import dev.millrace.cli.command.dlq.DlqListCommand;
import dev.millrace.cli.command.dlq.DlqReplayCommand;
import dev.millrace.cli.command.dlq.DlqShowCommand;
import dev.millrace.cli.command.offsets.OffsetsGetCommand;
import dev.millrace.cli.command.offsets.OffsetsResetCommand;
import dev.millrace.cli.command.offsets.OffsetsSetCommand;
import dev.millrace.cli.command.offsets.OffsetsUndoCommand;
import dev.millrace.cli.command.pipeline.CopyCommand;
import dev.millrace.cli.command.pipeline.ExplainCommand;
import dev.millrace.cli.command.pipeline.InitCommand;
import dev.millrace.cli.command.pipeline.LintCommand;
import dev.millrace.cli.command.pipeline.PreviewCommand;
import dev.millrace.cli.command.pipeline.RunCommand;
import dev.millrace.cli.command.pipeline.TestCommand;
import dev.millrace.cli.command.plugin.PluginInstallCommand;
import dev.millrace.cli.command.plugin.PluginListCommand;
import dev.millrace.cli.command.server.ServerCommand;
import dev.millrace.connect.plan.TargetState;
import java.util.List;

/** Lists the commands in the order of the help. */
final class Commands {

    private Commands() {}

    static List<Command> all() {
        return List.of(
                new ServerCommand(),
                new RunCommand(),
                new ClusterStartCommand(),
                new ClusterStatusCommand(),
                new ClusterStopCommand(),
                new ClusterRebalanceCommand(),
                new ClusterRemoveCommand(),
                new LintCommand(),
                new DiffCommand(),
                new ApplyCommand(),
                new GetCommand(),
                new DescribeCommand(),
                new TargetStateCommand(TargetState.PAUSED),
                new TargetStateCommand(TargetState.RUNNING),
                new TargetStateCommand(TargetState.STOPPED),
                new RestartCommand(),
                new DeleteCommand(),
                new HistoryCommand(),
                new RollbackCommand(),
                new ExportCommand(),
                new OffsetsGetCommand(),
                new OffsetsSetCommand(),
                new OffsetsResetCommand(),
                new OffsetsUndoCommand(),
                new ExplainCommand(),
                new PreviewCommand(),
                new TestCommand(),
                new DlqListCommand(),
                new DlqShowCommand(),
                new DlqReplayCommand(),
                new CopyCommand(),
                new InitCommand(),
                new PluginInstallCommand(),
                new PluginListCommand());
    }
}
