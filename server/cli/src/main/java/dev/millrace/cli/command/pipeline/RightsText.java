package dev.millrace.cli.command.pipeline;

import dev.millrace.cli.ShellText;
import dev.millrace.cli.TextTable;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.users.AclText;
import dev.millrace.cli.users.Principals;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Right;
import dev.millrace.pipeline.rights.Rights;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/** Formats the rights of a pipeline as a table, and as the commands that grant them. */
final class RightsText {

    /** @param role null for none */
    record Json(List<AclText.Entry> acls, @Nullable String role, List<String> commands) {}

    private RightsText() {}

    static Result of(Rights rights, @Nullable HttpRole role, KafkaPrincipal user) {
        String name = ShellText.word(Principals.name(user.toString()));
        var table = new TextTable("resource", "operations", "needed by");
        Map<String, StringBuilder> resources = new LinkedHashMap<>();
        for (Rights.Right right : rights.all()) {
            String operations = right.operations().stream().map(Right::word).collect(Collectors.joining(","));
            table.add(AclText.resource(right.resource()), operations, String.join(", ", right.parts()));
            String prefix = right.resource().patternType() == PatternType.PREFIXED ? " --prefix" : "";
            String resource = right.resource().name();
            resources
                    .computeIfAbsent(operations + prefix, same -> new StringBuilder())
                    .append(" --")
                    .append(Right.word(right.resource().resourceType()))
                    .append(resource.startsWith("-") ? "=" : " ")
                    .append(ShellText.word(resource));
        }
        List<String> commands = new ArrayList<>();
        resources.forEach(
                (options, named) -> commands.add("millrace acls grant " + name + " --operation " + options + named));
        if (role != null) {
            table.add("schema registry", "role " + role, "Avro");
            commands.add("millrace users role " + name + " " + role);
        }
        List<String> lines = new ArrayList<>(table.lines());
        lines.add("");
        lines.addAll(commands);
        return new Result(
                new Json(AclText.json(rights.acls(user)), role == null ? null : role.toString(), commands), lines);
    }
}
