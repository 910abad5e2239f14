package io.discovery.cli.services;

import io.discovery.command.ApiException;
import io.discovery.document.DocumentException;
import io.discovery.document.FileFormat;
import io.discovery.document.Value;
import io.discovery.os.FileFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads a configuration or definition file that the command line names. */
final class DocumentFile {
  private DocumentFile() {}

  /**
   * @throws ApiException with the message for the user if the file is unreadable or malformed
   */
  static Value.Obj read(Path file) {
    try {
      return FileFormat.BY_NAME.readObject(file.toString(), Files.readAllBytes(file));
    } catch (NoSuchFileException e) {
      throw new ApiException("Error: " + file + ": no such file or directory");
    } catch (IOException e) {
      throw new ApiException("Error: " + file + " cannot be read: " + FileFailure.why(e));
    } catch (DocumentException e) {
      throw new ApiException("Error: " + e.getMessage());
    }
  }
}
