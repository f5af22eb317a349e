// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the commands of a runbook from the manual, and runs them step by step.
// - A section is named as a link is, relative to docs/operate/: `runbooks/recovery.md#lost-disk`.
// - A command is a line of an `sh` block, or inline code that starts with a program and has a path, or a placeholder for one.
//   Warnings contain no commands, because they say what not to do.
// - A command belongs to the numbered step that it is in, to `check` in the paragraph "Check:", or else to `text`.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, until } from '../harness/chain.mjs';

const kManual = join(root, 'docs/operate');
const kPages = ['backup-and-archive.md', ...readdirSync(join(kManual, 'runbooks')).map(name => `runbooks/${name}`)];
const kProgram = /^(hanse|sudo|curl|etcdctl|chmod|cp|mv|df|grep|journalctl|date|peer|openssl) /;

function parseSection(body) {
  const commands = [];
  let step = 'text';
  let namesProgram = false;
  const token = /^ *```(?<kind>\w*)\n(?<block>[^]*?)```|^>.*|^(?<number>\d+)\. |(?<=\n\n)(?<paragraph>\*\*Check:|[^\s`>\d])|`(?<code>[^`]+)`/gm;
  for (const { groups: { kind, block, number, paragraph, code } } of body.matchAll(token)) {
    if (number) step = Number(number);
    if (paragraph) step = paragraph === '**Check:' ? 'check' : 'text';
    const inline = code?.replace(/\s+/g, ' ') ?? '';
    namesProgram ||= kProgram.test(inline);
    if (kProgram.test(inline) && /\/|\b(DIR|BACKUP|OTHER)\b/.test(inline)) commands.push({ step, text: inline });
    if (kind === 'sh') commands.push(...block.trim().split('\n').map(line => ({ step, text: line.trim() })));
  }
  return { commands, hasCommands: namesProgram || commands.length > 0 };
}

function sectionsOf(page) {
  return readFileSync(join(kManual, page), 'utf8').split(/^## /m).slice(1).map(body => {
    const anchor = body.split('\n')[0].toLowerCase().replace(/[^\w -]/g, '').replaceAll(' ', '-');
    return { name: `${page}#${anchor}`, ...parseSection(body) };
  });
}

export const allSections = () => kPages.flatMap(sectionsOf);

/** Replaces the manual's example names, such as `./node0`, by those in the test. The longest name wins. */
function withNames(text, names) {
  const examples = Object.keys(names).sort((a, b) => b.length - a.length).map(name => name.replaceAll('.', '\\.'));
  return examples.length === 0 ? text : text.replace(new RegExp(`(?<![\\w/.-])(${examples.join('|')})(?![\\w.-])`, 'g'), name => names[name]);
}

export class Runbook {
  executed = new Set();

  /** `skipped` maps the beginning of a command that the test does not run to the reason. */
  constructor(name, shell, skipped = {}) {
    const section = sectionsOf(name.split('#')[0]).find(one => one.name === name);
    assert(section, `the manual has no section ${name}`);
    for (const start of Object.keys(skipped))
      assert(section.commands.some(({ text }) => text.startsWith(start)), `${name} has no command ${start}`);
    this.commands = section.commands.filter(({ text }) => !Object.keys(skipped).some(start => text.startsWith(start)));
    this.name = name;
    this.shell = shell;
  }

  /**
   * Runs the commands of a step, or with `only` those that contain that text, and returns the last command's job.
   * Each must exit with a status in `statuses`. `extra` is appended where the runbook says to add an option.
   */
  async step(step, names, { statuses = [0], only = '', extra = '' } = {}) {
    const commands = this.commands.filter(one => one.step === step && one.text.includes(only));
    assert(commands.length > 0, `step ${step} of ${this.name} has no command ${only}`);
    let job;
    for (const command of commands) {
      job = await this.shell.finish(this.shell.start(`${withNames(command.text, names)} ${extra}`), '…', statuses);
      this.executed.add(command);
    }
    return job;
  }

  /** Repeats the commands of the paragraph "Check:" until they succeed. */
  async check(names) {
    await until(`the check of ${this.name}`, 60_000, () => this.step('check', names));
  }

  assertComplete() {
    const left = this.commands.filter(command => !this.executed.has(command)).map(({ text }) => text);
    assert.deepEqual(left, [], `${this.name} has commands that the test neither runs nor skips with a reason`);
  }
}
