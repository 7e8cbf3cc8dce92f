package dev.millrace.cli.command;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.server.TerminalText;
import java.util.List;
import org.apache.commons.cli.Options;

/** A command that prints its result as text or JSON, and its progress on standard error. Control characters are escaped. */
public abstract class ResultCommand extends Command {

    protected ResultCommand(String name, String arguments, String description) {
        super(name, arguments, description);
    }

    protected Options ownOptions() {
        return new Options();
    }

    protected abstract Result run(Invocation invocation) throws Exception;

    @Override
    public Options options() {
        return ownOptions().addOption(Command.output("how the result is printed."));
    }

    @Override
    public final int execute(Invocation invocation) throws Exception {
        boolean json = invocation.wantsJson();
        Result result = run(invocation);
        List<String> lines = json ? List.of(new ObjectMapper().writeValueAsString(result.json())) : result.lines();
        lines.forEach(line -> invocation.out().println(TerminalText.line(line)));
        ErrorLine.printReadMore(invocation.err(), result.problems());
        return result.status();
    }
}
