/** The classes that users and stored configs name: the connectors, the source's tasks and the preview. */
package dev.millrace.connector.csv;
