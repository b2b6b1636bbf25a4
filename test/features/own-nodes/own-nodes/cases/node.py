"""A small Raft of our own. Without flags it is meant to be correct.

  node.py maelstrom [FLAG...]
  node.py http PORT PEER,PEER [FLAG...]     (listens on 127.0.0.1 only)

One loop handles all events, so there are no races. ../cases.test.ts says what each flag does.
"""
import http.client, http.server, json, os, queue, random, sys, threading, time
wire = sys.argv[1]
flags = set(sys.argv[2 if wire == 'maelstrom' else 4:])
events = queue.Queue()
BEAT = 0.12

class Raft:

    def __init__(self, me, peers, send):
        self.me, self.peers, self.send = (me, peers, send)
        self.term, self.choice, self.role, self.chief = (0, None, 'follower', None)
        self.log = [{'term': 0, 'op': None}]
        self.commit, self.applied, self.data, self.waiting = (0, 0, {}, {})
        self.beat_at, self.heard, self.trial = (0, 0, None)
        self.wind()

    def wind(self):
        self.alarm = time.monotonic() + random.uniform(0.7, 1.4)

    def is_majority(self, count):
        return 2 * count > len(self.peers) + 1

    def see(self, term):
        if term > self.term:
            self.term, self.choice, self.role, self.chief = (term, None, 'follower', None)

    def tick(self):
        now = time.monotonic()
        if self.role == 'leader':
            if now >= self.beat_at:
                self.beat_at = now + BEAT
                for peer in self.peers:
                    self.replicate(peer)
        elif now >= self.alarm and 'sounds-out' in flags:
            self.wind()
            # With a rival, a node may say yes to the trial and no to the vote. Such replies cannot be told apart.
            if self.me > min(self.peers):
                return
            self.trial = {self.me}
            for peer in self.peers:
                self.send(peer, 'canvass', self.ballot(self.term + 1))
        elif now >= self.alarm and (not ('stands-once' in flags and self.role == 'candidate')):
            self.stand()

    def ballot(self, term):
        return {'term': term, 'candidate_id': self.me, 'last_log_index': len(self.log) - 1, 'last_log_term': self.log[-1]['term']}

    def stand(self):
        self.term += 1
        self.role, self.choice, self.votes, self.chief = ('candidate', self.me, {self.me}, None)
        self.trial = None
        self.wind()
        for peer in self.peers:
            self.send(peer, 'request_vote', self.ballot(self.term))

    def on_canvass(self, m):
        """The trial vote of the dissertation's section 9.6. It changes nothing at the voter."""
        is_fresh = (m['last_log_term'], m['last_log_index']) >= (self.log[-1]['term'], len(self.log) - 1)
        is_quiet = self.role != 'leader' and time.monotonic() - self.heard > 0.6
        return {'term': self.term, 'vote_granted': m['term'] > self.term and is_fresh and is_quiet}

    def after_canvass(self, peer, m):
        self.see(m['term'])
        if self.trial is None or self.role == 'leader' or (not m['vote_granted']):
            return
        self.trial.add(peer)
        if self.is_majority(len(self.trial)):
            self.stand()

    def replicate(self, peer):
        before = self.next[peer] - 1
        if 'odd-beat' in flags:
            return self.send(peer, 'ldr_tick', {'term': self.term, 'leader': self.me})
        most = 1 if 'success-means-all' in flags else 50
        self.send(peer, 'append_entries', {'term': self.term, 'leader_id': self.me, 'prev_log_index': before, 'prev_log_term': self.log[before]['term'], 'entries': self.log[before + 1:before + 1 + most], 'leader_commit': self.commit})

    def on_request_vote(self, m):
        self.see(m['term'])
        is_fresh = (m['last_log_term'], m['last_log_index']) >= (self.log[-1]['term'], len(self.log) - 1)
        yes = m['term'] == self.term and self.choice in (None, m['candidate_id']) and is_fresh
        if yes:
            self.choice = m['candidate_id']
            self.wind()
        return {'term': self.term, 'vote_granted': yes}

    def after_request_vote(self, peer, m):
        self.see(m['term'])
        if self.role != 'candidate' or m['term'] != self.term or (not m['vote_granted']):
            return
        self.votes.add(peer)
        if self.is_majority(len(self.votes)):
            self.role, self.chief, self.beat_at = ('leader', self.me, 0)
            self.next = {each: len(self.log) for each in self.peers}
            self.match = {each: 0 for each in self.peers}
            self.log.append({'term': self.term, 'op': None})

    def on_append_entries(self, m):
        self.see(m['term'])
        no = {'term': self.term, 'success': False, 'match_index': min(self.commit, len(self.log) - 1)}
        if m['term'] < self.term:
            return no
        self.role, self.chief, self.heard, self.trial = ('follower', m['leader_id'], time.monotonic(), None)
        self.wind()
        at = m['prev_log_index']
        if at >= len(self.log) or self.log[at]['term'] != m['prev_log_term']:
            return no
        for entry in m['entries']:
            at += 1
            if at < len(self.log) and self.log[at]['term'] != entry['term']:
                del self.log[at:]
            if at == len(self.log):
                self.log.append(entry)
        self.commit = max(self.commit, min(m['leader_commit'], at))
        self.apply()
        return {'term': self.term, 'success': True, 'match_index': at}

    def on_ldr_tick(self, m):
        self.see(m['term'])
        if m['term'] == self.term:
            self.role = 'follower'
            self.wind()

    def after_append_entries(self, peer, m):
        self.see(m['term'])
        if self.role != 'leader' or m['term'] != self.term:
            return
        if not m['success']:
            self.next[peer] = min(self.next[peer], m['match_index'] + 1)
            return self.replicate(peer)
        held = len(self.log) - 1 if 'success-means-all' in flags else m['match_index']
        self.match[peer] = max(self.match[peer], held)
        self.next[peer] = self.match[peer] + 1
        for at in range(len(self.log) - 1, self.commit, -1):
            holders = 1 + sum((index >= at for index in self.match.values()))
            if self.log[at]['term'] == self.term and self.is_majority(holders):
                self.commit = at
                break
        self.apply()

    def apply(self):
        while self.applied < min(self.commit, len(self.log) - 1):
            self.applied += 1
            if self.applied == 12 and 'leader-falls' in flags and (self.role == 'leader'):
                print('the leader gives up at its twelfth entry, in', os.getcwd(), file=sys.stderr, flush=True)
                os._exit(1)
            entry = self.log[self.applied]
            op, outcome = (entry['op'], ('done', None))
            if op and op['do'] == 'write':
                self.data[op['key']] = op['value']
            elif op and op['do'] == 'read':
                outcome = ('done', self.data.get(op['key']))
            elif op and op['do'] == 'cas':
                fits = self.data.get(op['key']) == op['from']
                if fits:
                    self.data[op['key']] = op['to']
                else:
                    outcome = ('differs', None)
            term, answer = self.waiting.pop(self.applied, (None, None))
            if answer:
                answer(*(outcome if term == entry['term'] else ('unsure', None)))

    def on_client(self, op, answer):
        if self.role != 'leader':
            return answer('elsewhere', None)
        if op['do'] == 'read' and 'reads-when-idle' in flags:
            if self.commit < len(self.log) - 1:
                return answer('elsewhere', None)
            return answer('done', self.data.get(op['key']))
        self.log.append({'term': self.term, 'op': op})
        if op['do'] == 'write' and 'confirms-alone' in flags:
            answer('done', None)
        else:
            self.waiting[len(self.log) - 1] = (self.term, answer)
        for peer in self.peers:
            self.replicate(peer)

def loop(raft):
    while True:
        try:
            events.get(timeout=0.02)()
        except queue.Empty:
            pass
        raft.tick()

def maelstrom():
    first = json.loads(sys.stdin.readline())
    me = first['body']['node_id']
    tag = 'rpc' if 'untyped' in flags else 'type'

    def say(dest, body):
        print(json.dumps({'src': me, 'dest': dest, 'body': body}), flush=True)

    def send(peer, name, fields):
        say(peer, {tag: name, **fields})
    raft = Raft(me, [each for each in first['body']['node_ids'] if each != me], send)

    def take(src, body):
        name = body.get('type') or body[tag]
        if name in ('read', 'write', 'cas'):

            def answer(how, value):
                code = {'elsewhere': 11, 'unsure': 13, 'differs': 22}.get(how)
                if code is None and name == 'read' and (value is None):
                    code = 20
                reply = {'type': 'error', 'code': code} if code else {'type': name + '_ok'}
                if reply['type'] == 'read_ok':
                    reply['value'] = value
                say(src, {**reply, 'in_reply_to': body['msg_id']})
            raft.on_client({'do': name, **{k: body[k] for k in ('key', 'value', 'from', 'to') if k in body}}, answer)
        elif name.endswith('_reply'):
            getattr(raft, 'after_' + name[:-6])(src, body)
        else:
            reply = getattr(raft, 'on_' + name)(body)
            if reply:
                send(src, name + '_reply', reply)
    say(first['src'], {'type': 'init_ok', 'in_reply_to': first['body']['msg_id']})
    if 'stands-once' in flags:
        time.sleep(1)
        raft.stand()
    threading.Thread(target=loop, args=(raft,), daemon=True).start()
    for line in sys.stdin:
        m = json.loads(line)
        events.put(lambda m=m: take(m['src'], m['body']))

def over_http():
    port, peers = (int(sys.argv[2]), sys.argv[3].split(','))
    assert all((peer.startswith('127.0.0.1:') for peer in peers))
    outboxes = {peer: queue.Queue() for peer in peers}

    def post(box):
        while True:
            peer, name, fields = box.get()
            try:
                link = http.client.HTTPConnection(peer, timeout=0.5)
                link.request('POST', '/' + name, json.dumps(fields), {'Content-Type': 'application/json'})
                reply = json.loads(link.getresponse().read())
                link.close()
                events.put(lambda p=peer, n=name, r=reply: getattr(raft, 'after_' + n)(p, r))
            except (OSError, ValueError, http.client.HTTPException):
                pass

    def send(peer, name, fields):
        if outboxes[peer].qsize() < 4:
            outboxes[peer].put((peer, name, json.loads(json.dumps(fields))))
    raft = Raft(str(port), peers, send)

    class Handler(http.server.BaseHTTPRequestHandler):

        def log_message(self, *_):
            pass

        def give(self, status, fields):
            text = json.dumps(fields).encode()
            try:
                self.send_response(status)
                self.send_header('Content-Type', 'application/json')
                self.send_header('Content-Length', str(len(text)))
                self.end_headers()
                self.wfile.write(text)
            except OSError:
                pass

        def body(self):
            return json.loads(self.rfile.read(int(self.headers['Content-Length'])))

        def do_POST(self):
            m, back = (self.body(), queue.Queue())
            events.put(lambda: back.put(getattr(raft, 'on_' + self.path[1:])(m)))
            reply = back.get()
            self.give(200, reply)

        def client(self, op):
            back = queue.Queue()
            events.put(lambda: raft.on_client(op, lambda *outcome: back.put(outcome)))
            try:
                how, value = back.get(timeout=2)
            except queue.Empty:
                how, value = ('unsure', None)
            if how != 'done':
                return self.give(503, {'error': 'not the leader' if how == 'elsewhere' else 'timed out'})
            if op['do'] == 'write':
                return self.give(200, {'note': 'kept at a majority'} if 'plain-receipt' in flags else {'success': True})
            self.give(200, {'success': True, 'value': value})

        def do_PUT(self):
            if 'choosy' in flags:
                self.body()
                return self.give(400, {'problem': 'the field amount is missing'})
            self.client({'do': 'write', 'key': self.path[4:], 'value': self.body()['value']})

        def do_GET(self):
            self.client({'do': 'read', 'key': self.path[4:]})
    for box in {id(box): box for box in outboxes.values()}.values():
        for _ in range(1):
            threading.Thread(target=post, args=(box,), daemon=True).start()
    threading.Thread(target=loop, args=(raft,), daemon=True).start()
    http.server.ThreadingHTTPServer.request_queue_size = 64
    http.server.ThreadingHTTPServer(('127.0.0.1', port), Handler).serve_forever()
maelstrom() if wire == 'maelstrom' else over_http()
