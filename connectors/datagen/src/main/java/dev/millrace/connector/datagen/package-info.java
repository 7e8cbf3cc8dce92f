/** The classes that users and stored configs name: the connector and its task. */
package dev.millrace.connector.datagen;
