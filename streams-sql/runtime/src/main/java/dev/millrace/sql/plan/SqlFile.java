package dev.millrace.sql.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A file of a job that is a folder or a dbt project. The job's text has all files, each behind a comment with its path.
 *
 * @param path inside the folder, with slashes
 * @param view the name of the view if the file has a plain query
 * @param relation the table that dbt builds from the file, as {@code database.schema.table}; null in a folder
 * @param firstLine in the job's text
 */
public record SqlFile(String path, String view, @Nullable String relation, String text, int firstLine) {

    private static final String HEADING = "--#file ";
    private static final Pattern OF_DBT = Pattern.compile("(.*) --#view (.*) --#relation (.*)");

    /** Returns a file's part of the job's text. */
    public static String write(String path, String text) {
        return HEADING + path + "\n" + text + "\n";
    }

    /** Does the same for a model or seed of dbt. Other files read its view by the relation, and not by its name. */
    public static String write(String path, String view, String relation, String text) {
        return write(path + " --#view " + view + " --#relation " + relation, text);
    }

    /** Returns the files in a job's text; none unless it is that of a folder or a dbt project. */
    public static List<SqlFile> split(String sql) {
        List<SqlFile> files = new ArrayList<>();
        if (sql.startsWith(HEADING)) {
            int line = 1;
            for (String part : sql.substring(HEADING.length()).split("\n" + HEADING, -1)) {
                String[] headingAndText = (part + "\n").split("\n", 2);
                files.add(of(headingAndText[0], headingAndText[1], line + 1));
                line += part.split("\n", -1).length;
            }
        }
        return files;
    }

    private static SqlFile of(String heading, String text, int firstLine) {
        Matcher ofDbt = OF_DBT.matcher(heading);
        if (ofDbt.matches()) {
            return new SqlFile(ofDbt.group(1), ofDbt.group(2), ofDbt.group(3), text, firstLine);
        }
        String view = heading.substring(heading.lastIndexOf('/') + 1).replaceFirst("(?i)\\.sql$", "");
        return new SqlFile(heading, view, null, text, firstLine);
    }

    /** Returns the relation of each view in the text of a dbt project; nothing for another text. */
    public static Map<String, String> relationsIn(String sql) {
        Map<String, String> relations = new LinkedHashMap<>();
        split(sql).stream()
                .filter(file -> file.relation != null)
                .forEach(file -> relations.put(file.view, file.relation));
        return relations;
    }
}
