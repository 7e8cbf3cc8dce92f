package dev.millrace.connector.jdbc.mysql.log;

import dev.millrace.connector.jdbc.sql.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the numbers that InnoDB gives to partitions, and to tables without any. A restored table gets new ones, while ADD PARTITION and SET DEFAULT keep them. */
final class PartitionIds {
    private static final Pattern NAME = Pattern.compile("(?i)(.+?)/(.+?)(#p#.*)?");

    /** InnoDB spells a-b as in the names of its files: a@002db. */
    private static final Pattern ESCAPE = Pattern.compile("@(00\\p{XDigit}{2})");

    private PartitionIds() {}

    /**
     * Returns them by folded names, the oldest first; none without the PROCESS privilege. The newest of several is left out, since a
     * last partition for MAXVALUE is made again whenever a new one is split from it.
     */
    static Map<TableName, List<Long>> read(Server server) {
        Map<TableName, List<Long>> ids = new HashMap<>();
        server.innoDbTables().forEach((file, id) -> {
            Matcher name = NAME.matcher(file);
            if (name.matches()) {
                TableName table = TableName.in(unescaped(name.group(1)), unescaped(name.group(2)));
                ids.computeIfAbsent(server.folded(table), absent -> new ArrayList<>())
                        .add(Long.valueOf(id));
            }
        });
        ids.replaceAll((table, all) ->
                all.stream().sorted().limit(Math.max(1, all.size() - 1)).toList());
        return ids;
    }

    private static String unescaped(String name) {
        return ESCAPE.matcher(name)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
    }
}
