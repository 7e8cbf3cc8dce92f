package dev.millrace.cli.command.schemas;

import dev.millrace.cli.command.BrokerOptions;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RegistryOptions;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.ResultCommand;
import dev.millrace.cli.command.UsageException;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.operations.schemas.Subjects;
import dev.millrace.schemas.client.Registry;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.client.RegistryRefusedException;
import dev.millrace.server.UserError;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.Options;

/** A command that calls a schema registry. */
abstract class SchemasCommand extends ResultCommand {

    SchemasCommand(String name, String arguments, String description) {
        super(name, arguments, description);
    }

    abstract Result run(Invocation invocation, Subjects subjects) throws UsageException;

    @Override
    public final Options options() {
        return super.options().addOption(RegistryOptions.url()).addOption(BrokerOptions.commandConfig());
    }

    @Override
    protected final Result run(Invocation invocation) throws UsageException {
        Map<String, Object> settings = RegistryOptions.settings(invocation, null);
        try {
            return run(invocation, new Subjects(settings));
        } catch (RequestRefusedException e) {
            if (e.getCause() instanceof RegistryRefusedException refused
                    && refused.lacksLogin()
                    && !RegistryConfig.hasOwnLogin(settings)) {
                throw new UserError(RegistryOptions.refusal(invocation), e);
            }
            throw e;
        }
    }

    /** Returns the arguments, of which the first {@code min} are required. */
    final List<String> arguments(Invocation invocation, int min, int max) throws UsageException {
        List<String> given = invocation.arguments();
        if (given.size() > max) {
            throw new UsageException("one argument too many: " + given.get(max));
        }
        if (given.size() < min || given.contains("")) {
            throw new UsageException("expected " + arguments());
        }
        return given;
    }

    static int version(String text) throws UsageException {
        if (!text.matches("latest|[1-9]\\d{0,8}")) {
            throw new UsageException("version " + text + ": expected a number from 1, or latest");
        }
        return text.equals("latest") ? Registry.LATEST : Integer.parseInt(text);
    }
}
