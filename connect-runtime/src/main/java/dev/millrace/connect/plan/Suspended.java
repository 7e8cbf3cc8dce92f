package dev.millrace.connect.plan;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.Map;

/**
 * The mark of a connector that a command has stopped, and that must not run before that command has ended.
 *
 * @param command as a user types it, without the program's name
 * @param former the state to return to
 * @param notes the command's own
 */
public record Suspended(String command, TargetState former, long sinceMs, Map<String, String> notes) {

    public Problem reason() {
        return Code.SUSPENDED.of(
                "stopped until 'millrace {}' has ended: repeat that command if it was interrupted", command);
    }
}
