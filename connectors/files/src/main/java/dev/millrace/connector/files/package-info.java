/** The classes that users and stored configs name. */
package dev.millrace.connector.files;
