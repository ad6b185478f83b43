#ifndef INTERLOCK_CCONSOLEFILES_H
#define INTERLOCK_CCONSOLEFILES_H

/// Each text ends with a zero.
const char *il_console_style(void);
const char *il_console_script(void);
const char *il_console_icon(void);

#endif
