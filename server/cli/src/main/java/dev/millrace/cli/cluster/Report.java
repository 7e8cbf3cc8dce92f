package dev.millrace.cli.cluster;

import java.util.List;

/** The result of a cluster command. The components of a report are its JSON form. */
public interface Report {

    /** Returns the text form. */
    List<String> lines();
}
