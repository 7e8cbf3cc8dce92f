package dev.millrace.sql.plan;

import java.util.ArrayList;
import java.util.List;

/**
 * A file of a job that is a folder. The job's text has all files, each behind a comment with its path.
 *
 * @param path inside the folder, with slashes
 * @param firstLine in the job's text
 */
public record SqlFile(String path, String text, int firstLine) {

    private static final String HEADING = "--#file ";

    /** Returns a file's part of the job's text. */
    public static String write(String path, String text) {
        return HEADING + path + "\n" + text + "\n";
    }

    /** Returns the files in a job's text; none unless it is that of a folder. */
    public static List<SqlFile> split(String sql) {
        List<SqlFile> files = new ArrayList<>();
        if (sql.startsWith(HEADING)) {
            int line = 1;
            for (String part : sql.substring(HEADING.length()).split("\n" + HEADING, -1)) {
                String[] pathAndText = (part + "\n").split("\n", 2);
                files.add(new SqlFile(pathAndText[0], pathAndText[1], line + 1));
                line += part.split("\n", -1).length;
            }
        }
        return files;
    }

    /** Returns the name of the view if the file has a plain query. */
    public String view() {
        return path.substring(path.lastIndexOf('/') + 1).replaceFirst("(?i)\\.sql$", "");
    }
}
